#!/usr/bin/env bash
# Renders the diagrams in each spec's report and review with Mermaid, in headless Chromium, and
# checks that no label of a flowchart or state diagram overlaps another or is cut off.
#   scripts/check/check-mermaid.sh DSDESIGN SPEC...
# MERMAID is the path of Mermaid's browser bundle. Skipped if it, Chromium or python3 is missing.
set -euo pipefail
dsdesign=$1
shift
browser=$(command -v chromium || command -v chromium-browser || command -v google-chrome || true)
mermaid=${MERMAID:-}
if [ -z "$browser" ] || [ ! -f "$mermaid" ] || ! command -v python3 >/dev/null; then
  echo "mermaid check: skipped, it needs python3, Chromium and Mermaid (set MERMAID=PATH)"
  exit 0
fi
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cat >"$folder/hostile.yaml" <<'YAML'
dsdesign: 1
system: {name: "a`b\"c"}
topology:
  regions: {"end": {zones: ["1. a", "- b", "]\")x"]}, "r#35;": {zones: ["style:#a;"]}}
services: {"s\"]": {runs_in: ["end/1. a"]}, "{{x}}": {external: true}}
stores:
  "graph TD": {product: custom, replicas: ["end/1. a", "end/- b", "r#35;/style:#a;"]}
  "%%{init: {}}%%": {product: custom, replicas: ["end/]\")x"]}
data: {"<b>|": {store: "graph TD"}, "日本 ü": {store: "%%{init: {}}%%"}}
operations:
  "click o0 \"x\"": {service: "s\"]", writes: ["<b>|"], calls: "{{x}}", reads: ["日本 ü"]}
coordination: {"-->": {store: "graph TD", protects: ["graph TD"], purpose: mutual-exclusion}}
YAML
for file in "$@" "$folder/hostile.yaml"; do
  "$dsdesign" review "$file" --detail full >"$folder/$(basename "$file" .yaml).md" 2>/dev/null
  "$dsdesign" analyze "$file" --evidence none >"$folder/$(basename "$file" .yaml)-report.md" 2>/dev/null
done
python3 - "$browser" "$mermaid" "$folder" <<'PYTHON'
import glob, html, json, os, re, subprocess, sys
browser, mermaid, folder = sys.argv[1:4]
diagrams = [(os.path.basename(path), text) for path in sorted(glob.glob(folder + "/*.md"))
            for text in re.findall(r"```mermaid\n(.*?)\n```", open(path).read(), re.S)]
page = f"""<!doctype html><meta charset="utf-8"><script src="file://{os.path.abspath(mermaid)}"></script>
<body><pre id="result"></pre><div id="stage"></div><script>
function labelProblem(svg) {{
  const stage = document.getElementById("stage"), box = (element) => element.getBoundingClientRect();
  stage.innerHTML = svg;
  const frame = box(stage.firstElementChild);
  const labels = [...stage.querySelectorAll("g.node, .label foreignObject, .cluster-label foreignObject")]
    .filter((label) => label.textContent && !label.parentElement.closest("g.node"));
  for (const [index, label] of labels.entries()) {{
    const a = box(label);
    if (Math.max(frame.left - a.left, a.right - frame.right, frame.top - a.top, a.bottom - frame.bottom) > 1)
      return `'${{label.textContent}}' is cut off`;
    const other = labels.slice(0, index).find((other) => {{
      const b = box(other);
      return Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1
        && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    }});
    if (other) return `'${{other.textContent}}' and '${{label.textContent}}' overlap`;
  }}
}}
(async () => {{
  const lines = [];
  mermaid.initialize({{startOnLoad: false}});
  const texts = {json.dumps([text for _, text in diagrams]).replace("<", chr(92) + "u003c")};
  for (let i = 0; i < texts.length; i++) {{
    try {{ await mermaid.parse(texts[i]); lines.push(labelProblem((await mermaid.render("d" + i, texts[i])).svg) ?? "ok"); }}
    catch (error) {{ lines.push("fail " + String(error.message).split("\\n").join(" ")); }}
  }}
  document.getElementById("result").textContent = lines.join("\\n");
}})();
</script>"""
path = folder + "/page.html"
open(path, "w").write(page)
dom = subprocess.run(
    [browser, "--headless", "--no-sandbox", "--disable-gpu", "--window-size=1280,800",
     "--allow-file-access-from-files",
     "--virtual-time-budget=60000", "--dump-dom", "file://" + path],
    capture_output=True, text=True, timeout=180).stdout
found = re.search(r'<pre id="result">(.*?)</pre>', dom, re.S)
lines = html.unescape(found.group(1)).split("\n") if found else []
failed = [(name, line) for (name, _), line in zip(diagrams, lines) if line != "ok"]
for name, line in failed: print(f"{name}: {line}")
print(f"mermaid check: {len(diagrams)} diagrams, {len(failed)} problems")
sys.exit(bool(failed) or len(lines) != len(diagrams) or not diagrams)
PYTHON
