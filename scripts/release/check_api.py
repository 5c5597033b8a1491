#!/usr/bin/env python3
"""Reports each change since a commit that breaks a client of DSDesignKit, unless api-breaks.txt lists it.

usage: check_api.py COMMIT BUILD_FLAG...

`swift package diagnose-api-breaking-changes` runs the same digester. It counts `package` declarations as public, so it
reports changes that no client sees, and misses a public declaration that becomes `package`.
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

SWIFT = os.environ.get("SWIFT", "swift")
WORK = Path(".build/api").resolve()
ALLOWED = Path(__file__).with_name("api-breaks.txt")
# The types that DSDesignKit exports from other modules, and that its documentation uses.
EXPORTED = {"Analysis": ["AnalysisOptions", "Finding"], "Diagnostics": ["DiagnosticError", "Fix", "SourceFile"]}

Node = dict[str, Any]


def digest(*arguments: str | Path) -> None:
    subprocess.run([SWIFT, "api-digester", *arguments], check=True)


def public(node: Node) -> Node:
    """The node without its `package` members."""
    if "children" not in node:
        return node
    return node | {"children": [public(child) for child in node["children"] if not child.get("isInternal")]}


def dump(package: Path, flags: list[str], output: Path, environment: dict[str, str] | None = None) -> None:
    """Builds the package, and writes its public API."""
    command: list[str | Path] = [SWIFT, "build", "--package-path", package, "--target", "DSDesignKit", *flags]
    subprocess.run(command, check=True, env=environment)
    maps = [*package.glob("Sources/*/*/module.modulemap"), *package.glob(".build/checkouts/*/Sources/**/*.modulemap")]
    options = [word for path in maps for word in ("-Xcc", f"-fmodule-map-file={path}")]
    options += [word for module in ["DSDesignKit", *EXPORTED] for word in ("-module", module)]
    raw = WORK / "dump.json"
    digest("-dump-sdk", "-abort-on-module-fail", "-I", package / ".build/debug/Modules", *options, "-o", raw)
    root = public(json.loads(raw.read_text())["ABIRoot"])
    root["children"] = [
        node
        for node in root["children"]
        if node["kind"] != "Import"
        and (node["moduleName"] == "DSDesignKit" or node["name"] in EXPORTED.get(node["moduleName"], []))
    ]
    output.write_text(json.dumps({"ABIRoot": root}))


def main(commit: str, flags: list[str]) -> int:
    old, new, released = WORK / f"{commit}.json", WORK / "current.json", WORK / commit
    if not old.exists():
        released.mkdir(parents=True, exist_ok=True)
        archive = subprocess.run(["git", "archive", commit], check=True, stdout=subprocess.PIPE).stdout
        subprocess.run(["tar", "-x", "-C", released], input=archive, check=True)
        # Nothing of the release runs, so none of it needs optimization.
        dump(released, flags, old, {**os.environ, "DSDESIGN_OPTIMIZE_HOT_MODULES": ""})
    dump(Path.cwd(), flags, new)
    report = WORK / "breaks.txt"
    digest("-diagnose-sdk", "-input-paths", old, "-input-paths", new, "-o", report)
    found = {line for line in report.read_text().splitlines() if line and not line.startswith("/*")}
    allowed = {line for line in ALLOWED.read_text().splitlines() if not line.startswith("#")}
    for line in sorted(found ^ allowed):
        print(f"{'breaks clients' if line in found else 'is listed, but did not happen'}: {line}")
    print(f"api: {len(found - allowed)} new breaks since {commit}, and {len(found & allowed)} listed ones")
    return int(found != allowed)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
