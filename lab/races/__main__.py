"""Runs generated specs on PostgreSQL and MariaDB, and compares the outcomes with `dsdesign verify`.

Exits with 1 if a database violates a check that dsdesign does not report, and with 2 if the lab could not run.
"""

import argparse
import collections
import contextlib
import functools
import hashlib
import itertools
import json
import os
import pathlib
import re
import signal
import subprocess
import sys

try:
    from .. import machine
    from ..table import PAGE
    from ..waiting import Broken
    from .databases import DATABASES, Database
    from .interleavings import Exploration, Explorer
    from .properties import PROPERTIES, SHARED_LOCK_DEADLOCK, Check, check, judge
    from .specs import generate
    from .translation import Node, Program, schema, translate
except ModuleNotFoundError as missing:
    print(f"races: skipped, Python lacks {missing.name} (lab/install.sh)")
    sys.exit(0 if "--short" in sys.argv else 2)

SEEDS = range(150)
# These include a released lock (34), a snapshot taken before a lock wait (98) and a lock taken after a check (110).
SHORT_SEEDS = [1, 2, 4, 34, 98, 110]
# The results of `verify`, from best to worst. `stated` and `presumed` are violations.
RESULTS = ["absent", "holds", "presumed", "stated"]
# The columns of the summary, by the checker's result and whether the database violated the check.
VERDICTS = {
    ("holds", False): "holds in both",
    ("stated", True): "violated in both",
    ("presumed", True): "violated in both",
    ("holds", True): "wrong pass",
    ("absent", True): "not checked",
    ("stated", False): "stated only",
    ("presumed", False): "presumed only",
}
Counts = collections.Counter[tuple[str, str]]


class Observer(contextlib.ExitStack):
    """Explores each pair of programs once. It starts the server only if a pair is missing from the cache."""

    def __init__(self, database: type[Database], cache: pathlib.Path | None) -> None:
        super().__init__()
        self.database, self.cache, self.version = database, cache, database.version()
        self.explorations: dict[str, Exploration] = {}

    @functools.cached_property
    def explorer(self) -> Explorer:
        return Explorer(self.enter_context(self.database(self.database.setup)))

    def explore(self, programs: list[Program]) -> Exploration:
        key = hashlib.sha256(repr((self.version, self.database.setup, schema(), programs)).encode()).hexdigest()
        if key not in self.explorations:
            file = self.cache / f"{key}.json" if self.cache else None
            if file and file.exists():
                self.explorations[key] = json.loads(file.read_text())
            else:
                self.explorations[key] = self.explorer.explore(programs)
                if file:
                    file.write_text(json.dumps(self.explorations[key]))
        return self.explorations[key]

    def observe(self, spec: Node) -> dict[Check, list[str]]:
        """For each check, the statements that violate it, which are empty if no interleaving does."""
        programs = {name: translate(spec, operation) for name, operation in spec["operations"].items()}
        traces: dict[Check, list[str]] = {}
        for names in itertools.combinations_with_replacement(sorted(programs, key=lambda n: repr(programs[n])), 2):
            for outcome, trace in self.explore([programs[name] for name in names])["outcomes"]:
                for key, violated in judge(spec, list(names), outcome):
                    if not traces.get(key):
                        traces[key] = [f"A runs {names[0]}, B runs {names[1]}", *trace] if violated else []
        return traces


def verify(dsdesign: str, spec: Node) -> dict[Check, str]:
    command = [dsdesign, "verify", "-", "--format", "json"]
    done = subprocess.run(command, input=json.dumps(spec), text=True, capture_output=True)
    if done.returncode not in (0, 1):
        raise Broken(f"verify exited with {done.returncode}: " + done.stderr.partition("\n")[0])
    results: dict[Check, str] = {}
    for entry in json.loads(done.stdout)["checks"]:
        key, result = check(entry["property"], entry["subject"]), entry.get("basis", entry["result"])
        if result not in RESULTS:
            raise Broken(f"{' '.join(key)} is {result}")
        results[key] = max(result, results.get(key, "absent"), key=RESULTS.index)
    return results


def compare(options: argparse.Namespace, spec: Node, observed: dict[Check, list[str]], counts: Counts) -> bool:
    """Counts the spec's verdicts, prints the failures, and returns whether there were none."""
    try:
        results = verify(options.dsdesign, spec)
    except Broken as error:
        print(f"{spec['system']['name']}: {error}")
        return False
    if deadlock := observed.pop(SHARED_LOCK_DEADLOCK):
        result = results.get(check("no-deadlock"), "absent")
        counts[SHARED_LOCK_DEADLOCK[0], result] += 1
        if result in ("stated", "presumed"):
            observed[check("no-deadlock")] = deadlock
        elif not observed[check("no-deadlock")]:
            del observed[check("no-deadlock")]
    passed = True
    for key, trace in observed.items():
        if verdict := VERDICTS.get((results.get(key, "absent"), bool(trace))):
            counts[key[0], verdict] += 1
            fails = verdict in ("wrong pass", "not checked")
            if fails or options.verbose:
                print(f"{spec['system']['name']}: {verdict}: {' '.join(key)}", json.dumps(spec), *trace, sep="\n  ")
            passed &= not fails
    return passed


def summary(counts: Counts, totals: list[str], by_property: bool) -> str:
    columns = list(dict.fromkeys(VERDICTS.values()))
    rows = [["property", *columns], ["---"] * (len(columns) + 1)]
    if by_property:
        rows += [[f"`{name}`", *(str(counts[name, column]) for column in columns)] for name in PROPERTIES]
    rows.append(["Total", *(str(sum(counts[name, column] for name in PROPERTIES)) for column in columns)])
    holds, absent = (counts[SHARED_LOCK_DEADLOCK[0], result] for result in ("holds", "absent"))
    deadlocks = f"Specs with an unreported shared-lock deadlock: {holds + absent} (`no-deadlock` holds in {holds})"
    bullets = [f"- {line}" for line in [*totals, deadlocks]]
    return "\n".join([*bullets, "", *(f"| {' | '.join(row)} |" for row in rows)])


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python3 -m lab.races", description=__doc__)
    parser.add_argument("dsdesign", type=os.path.abspath)
    scope = parser.add_mutually_exclusive_group()
    scope.add_argument("--seeds", type=int, nargs="+", default=SEEDS, metavar="N", help=f"default: 0 to {SEEDS[-1]}")
    scope.add_argument("--short", action="store_true", help="run a few specs, and skip missing servers")
    scope.add_argument("--write", action="store_true", help="update the counts in docs/contributing/lab.md")
    parser.add_argument("--cache", type=pathlib.Path, metavar="DIR", help="save and reuse the database outcomes")
    parser.add_argument("--verbose", action="store_true", help="print every comparison")
    options = parser.parse_args()
    if not os.access(options.dsdesign, os.X_OK):
        parser.error(f"{options.dsdesign} is not an executable")
    return options


def main() -> int:
    options = arguments()
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(2))
    machine.withdraw()
    if options.cache:
        options.cache.mkdir(parents=True, exist_ok=True)
    seeds = SHORT_SEEDS if options.short else options.seeds
    counts, totals, failures = Counts(), [], 0
    for database in DATABASES:
        if not os.path.exists(database.program):
            if not options.short:
                raise Broken(f"{database.name} is not installed (lab/install.sh)")
            print(f"races: skipped {database.name}, which is not installed")
            continue
        with Observer(database, options.cache) as observer:
            for seed in seeds:
                spec = generate(seed, database.product, observer.version)
                failures += not compare(options, spec, observer.observe(spec), counts)
            count = sum(exploration["interleavings"] for exploration in observer.explorations.values())
            totals.append(f"{database.name} {observer.version}: {len(seeds)} specs, {count:,} interleavings")
    print(f"{summary(counts, totals, by_property=True)}\n\nraces: failing specs: {failures}")
    if options.write:
        text = summary(counts, totals, by_property=False)
        PAGE.write_text(re.sub(r"(?s)(<!-- races -->\n).*(<!-- /races -->)", rf"\1\n{text}\n\n\2", PAGE.read_text()))
    return int(failures > 0)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (Broken, OSError) as error:
        print(f"races: {error}", file=sys.stderr)
        sys.exit(2)
