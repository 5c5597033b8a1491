#!/usr/bin/env python3
"""Runs the protocols of the blueprints' examples, and of the variants in Tests/Fixtures/blueprints, on PostgreSQL.

Usage: check_blueprints.py DSDESIGN scripts|search|mutate [--postgres DIR] [BLUEPRINT ...]

  scripts  the scripted schedules
  search   a search of the default length, which must also reach every statement
  mutate   removes each safeguard, which a test must notice unless the protocol says why it is redundant

--postgres selects the directory of PostgreSQL's programs, as for `dsdesign test`.
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

MODES = {"scripts": ["--schedules", "0"], "search": [], "mutate": ["--schedules", "120", "--mutate"]}
PARSER = argparse.ArgumentParser(usage=__doc__.partition("Usage: ")[2])
PARSER.add_argument("tool")
PARSER.add_argument("mode", choices=MODES)
PARSER.add_argument("--postgres")
PARSER.add_argument("names", nargs="*")
GIVEN = PARSER.parse_intermixed_args()
TOOL, MODE, NAMES = GIVEN.tool, GIVEN.mode, GIVEN.names
OPTIONS = MODES[MODE] + (["--postgres", GIVEN.postgres] if GIVEN.postgres else [])


class NoServerError(Exception):
    pass


def run(*arguments: str) -> str:
    done = subprocess.run([TOOL, *arguments], text=True, capture_output=True, check=False)
    if "needs the programs of a PostgreSQL server" in done.stderr:
        raise NoServerError
    if not done.stdout:
        sys.exit(f"blueprints: {' '.join(arguments)}: {done.stderr}")
    return done.stdout


def results(example: Path) -> Iterator[Any]:
    if MODE != "mutate":
        yield from json.loads(run("test", str(example), "--format", "json", *OPTIONS))["protocols"]
        return
    # The example's other uses have separate examples.
    report = json.loads(run("analyze", str(example), "--format", "json", "--evidence", "none"))
    for use in report["target"]["blueprints"]:
        if use["blueprint"] == example.parts[-3]:
            with tempfile.TemporaryDirectory() as folder:
                protocol = Path(folder, use["name"] + ".yaml")
                protocol.write_text(run("test", str(example), "--use", use["name"], "--print"))
                yield json.loads(run("test", str(protocol), "--format", "json", *OPTIONS))


def problems(example: Path) -> list[str]:
    found = []
    for result in results(example):
        name = Path(result["file"]).name
        texts = [f"violated: {violation['name']}" for violation in result["violations"]]
        # A joint protocol runs only the paths that connect its two uses.
        if MODE == "search" and "+" not in name:
            texts += [f"never ran: {gap['text']}" for gap in result["not_covered"] if gap["kind"] == "never-ran"]
        texts += [f"unnoticed: {each['text']}" for each in result["mutations"] or [] if each["result"] == "unnoticed"]
        found += [f"{example}: {name}: {text}" for text in texts or ([] if result["passed"] else ["failed"])]
    return found


def main() -> int:
    patterns = ["knowledge/blueprints/{}/examples/*", "Tests/Fixtures/blueprints/{}/variants/*"]
    examples = sorted(path for name in NAMES or ["*"] for each in patterns for path in Path().glob(each.format(name)))
    try:
        # A search uses every core, but scripts use one.
        with ThreadPoolExecutor(2 if MODE == "scripts" else 1) as pool:
            found = [problem for some in pool.map(problems, examples) for problem in some]
    except NoServerError:
        print("blueprints: skipped, PostgreSQL is not installed")
        return 0
    print(*found, f"blueprints ({MODE}): {len(examples)} examples, {len(found)} problems", sep="\n")
    return int(bool(found) or not examples)


if __name__ == "__main__":
    sys.exit(main())
