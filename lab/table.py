"""The measured outcomes: knowledge/measured.yaml, and the part of docs/contributing/lab.md that is made of it."""
import itertools
import json
import pathlib
import re
import textwrap

import yaml

ROOT = pathlib.Path(__file__).resolve().parent.parent
MEASURED = ROOT / "knowledge/measured.yaml"
PAGE = ROOT / "docs/contributing/lab.md"
HEAD = """\
# Written by `make lab`; see docs/contributing/lab.md. In how many tries each outcome was seen, and what the facts
# that it tests were said to be.
"""


def read():
    return yaml.safe_load(MEASURED.read_text()) if MEASURED.exists() else []


def write(runs):
    def flow(entry):
        if not isinstance(entry, dict):
            return json.dumps(entry)
        return "{" + ", ".join(f"{name}: {flow(value)}" for name, value in entry.items()) + "}"

    MEASURED.write_text(HEAD + "".join(
        f"- product: {run['product']}\n  version: \"{run['version']}\"\n  nodes: {run['nodes']}\n"
        f"  settings: {flow(run['settings'])}\n  outcomes:\n"
        + "".join(f"    - {flow(outcome)}\n" for outcome in run["outcomes"]) for run in runs))


def told(outcome):
    if outcome["seen"]:
        return f"seen in {outcome['seen']} of {outcome['tries']}"
    return f"not seen in {outcome['tries']} {'try' if outcome['tries'] == 1 else 'tries'}"


def markdown(head, rows):
    return "".join(f"| {' | '.join(row)} |\n" for row in [head, ["---"] * len(head), *rows]) + "\n"


def stated(run):
    return " ".join(f"`{name}={value}`" for name, value in run["settings"].items()) or "defaults"


def write_page(runs, products, reason):
    """`reason(run, outcome)` tells why dsdesign differs there; None where it agrees."""
    rows, reasons = [], {}
    for product, group in itertools.groupby(runs, lambda run: run["product"]):
        group = list(group)
        name = products[product].name
        tried = [(run, one) for run in group for one in run["outcomes"]]
        for run, one in tried:
            if why := reason(run, one):
                reasons.setdefault(why, []).append(f"{name} with {stated(run)}: `{one['trial']}`, {told(one)}")
        rows.append([f"{name} {group[0]['version']}", str(len(group)), str(sum(bool(one["seen"]) for _, one in tried)),
                     f"{sum(not reason(run, one) for run, one in tried)} of {len(tried)}"])
    outcomes = [(run, one) for run in runs for one in run["outcomes"]]
    differing = [one for run, one in outcomes if reason(run, one)]

    def item(text, indent):
        return textwrap.fill(text, 120, initial_indent=f"{indent}- ", subsequent_indent=f"{indent}  ",
                             break_on_hyphens=False) + "\n"

    made = (
        f"dsdesign agrees with {len(outcomes) - len(differing)} of {len(outcomes)} outcomes. It predicts"
        f" {sum(not one['seen'] for one in differing)} anomalies that were not observed, and rules out"
        f" {sum(bool(one['seen']) for one in differing)} that were\nobserved.\n\n"
        + markdown(["product", "setups", "anomalies observed", "dsdesign agrees"], rows)
        + "### Where dsdesign differs\n\n"
        + "".join(item(why, "") + "".join(item(case, "  ") for case in cases) for why, cases in reasons.items())
        + "\n")
    PAGE.write_text(re.sub(r"(?s)(<!-- BEGIN[^\n]*\n).*(<!-- END)", lambda at: f"{at[1]}\n{made}{at[2]}",
                           PAGE.read_text()))
