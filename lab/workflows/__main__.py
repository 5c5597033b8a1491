"""Usage: python3 -m lab.workflows DSDESIGN [--short] [--case NAME] [--server NAME] [--load SPEC...]"""

import argparse
import contextlib
import dataclasses
import functools
import os
import pathlib
import signal
import subprocess
import sys

try:
    import yaml

    from .. import machine
    from ..waiting import Broken
    from . import databases, mutations, plans, protocols, script, tutorial
    from .checks import Checks
    from .databases import Database
    from .schedule import Schedule
    from .script import Script
    from .workers import Target, World
except ModuleNotFoundError as missing:
    print(f"workflows: skipped, Python lacks {missing.name} (lab/install.sh)")
    sys.exit(0 if "--short" in sys.argv else 2)

ROOT = pathlib.Path(__file__).parents[2]
DEFAULTS = {
    "dsdesign": 1,
    "system": {"name": "Lab", "stage": "greenfield"},
    "topology": {"regions": {"eu": {"zones": ["a", "b", "c"], "provider": "aws:eu-west-1"}}},
}
TURNS = 1200
# The schedules that are tried before a removed safeguard counts as undetected.
MUTANT_SEEDS = 12


@functools.cache
def design(dsdesign: str, spec: str, *options: str) -> str:
    done = subprocess.run([dsdesign, "design", "-", *options], input=spec, text=True, capture_output=True)
    # Exit code 1 reports an open finding, which does not keep the SQL from loading.
    if done.returncode > 1:
        raise Broken(done.stderr)
    return done.stdout


def load(database: Database, loaded: Script) -> tuple[int, list[str]]:
    """Loads a script and prepares its statements. Returns the number of plans, and the faulty ones."""
    database.load(loaded.text)
    with contextlib.closing(database.connect()) as connection:
        for statement in loaded.statements:
            database.prepare(connection, statement)
        return plans.check(database, connection, loaded)


@dataclasses.dataclass
class Outcome:
    violations: list[str]
    commits: int
    calls: int
    kills: int


def drive(database: Database, driven: Script, target: Target, seed: int) -> Outcome:
    database.load(driven.text)
    world = World(driven, target, seed)
    with contextlib.closing(database.connect()) as connection:
        schedule = Schedule(database, world, connection)
        schedule.set_up()
        schedule.run(TURNS)
        return Outcome(Checks(schedule).violations(), len(world.history), world.callees.calls, schedule.kills)


def detection(database: Database, original: Script, target: Target, name: str) -> str | None:
    """The first violation of the script without a safeguard."""
    mutant = mutations.ALL[name](original)
    if name == "index":
        return next(iter(load(database, mutant)[1]), None)
    found = (one for seed in range(MUTANT_SEEDS) for one in drive(database, mutant, target, seed).violations)
    return next(found, None)


def run_case(database: Database, name: str, case: Target, options: argparse.Namespace) -> list[str]:
    required = {"constraints": {"required": [database.dialect.lower()]}}
    spec = yaml.dump(DEFAULTS | case["spec"] | required, sort_keys=False)
    target = yaml.safe_load(design(options.dsdesign, spec))
    [printed] = script.split(design(options.dsdesign, spec, "--format", "sql"))
    if printed.dialect != database.dialect:
        raise Broken(f"the design uses {printed.dialect}")
    queries, problems = load(database, printed)
    if isinstance(database, databases.PostgreSQL):
        print(f"  {name}: {queries} plans", flush=True)
        return problems + (protocols.check(options.dsdesign, printed, case["protocol"]) if "protocol" in case else [])
    outcomes = [drive(database, printed, target, seed) for seed in range(options.seeds)]
    commits, calls, kills = (sum(getattr(one, count) for one in outcomes) for count in ("commits", "calls", "kills"))
    problems += [f"seed {seed}: {one}" for seed, outcome in enumerate(outcomes) for one in outcome.violations[:3]]
    if not commits:
        problems.append("nothing was committed")
    print(f"  {name}: {commits} commits, {calls} calls, {kills} kills, {queries} plans", flush=True)
    for safeguard in case["detects"][: 1 if options.short else None]:
        if violation := detection(database, printed, target, safeguard):
            print(f"    without {safeguard}: {violation}", flush=True)
        else:
            problems.append(f"no violation without {safeguard}")
    return problems


def load_spec(database: Database, path: pathlib.Path, options: argparse.Namespace) -> list[str]:
    problems = []
    for printed in script.split(design(options.dsdesign, path.read_text(), "--format", "sql")):
        if printed.dialect == database.dialect:
            queries, faulty = load(database, printed)
            problems += faulty
            counts = f"{len(printed.tables)} tables, {len(printed.statements)} statements, {queries} plans"
            print(f"  {path.name}, store {printed.store}: {counts}", flush=True)
    return problems


def cases(options: argparse.Namespace) -> dict[str, Target]:
    listed = yaml.safe_load(pathlib.Path(__file__).with_name("cases.yaml").read_text())
    if unknown := set(options.case) - listed.keys():
        sys.exit(f"lab: there is no case '{min(unknown)}'")
    return {
        name: case
        for name, case in listed.items()
        if (name in options.case if options.case else not options.load and (case.get("short") or not options.short))
    }


def main() -> int:
    parser = argparse.ArgumentParser(description="Runs the SQL of designs on real servers.")
    parser.add_argument("dsdesign", type=os.path.abspath)
    parser.add_argument("--short", action="store_true", help="a few cases, on PostgreSQL and MariaDB")
    parser.add_argument("--case", action="append", default=[], help="a name in lab/workflows/cases.yaml")
    parser.add_argument("--server", action="append", choices=[kind.name for kind in databases.ALL])
    parser.add_argument("--seeds", type=int, default=1, help="schedules for each case")
    parser.add_argument("--load", nargs="+", default=[], type=pathlib.Path, metavar="SPEC", help="only load these")
    options = parser.parse_args()
    chosen = cases(options)
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(2))
    machine.withdraw()
    failures = 0
    for kind in databases.ALL:
        if kind.name not in (options.server or [one.name for one in databases.ALL[: 2 if options.short else None]]):
            continue
        if not os.path.exists(kind.product.program):
            print(f"{kind.name}: skipped, not installed")
            continue
        print(f"{kind.name} {kind.product.version()}", flush=True)
        with kind.started() as database:
            jobs = {name: functools.partial(run_case, database, name, case, options) for name, case in chosen.items()}
            jobs |= {str(path): functools.partial(load_spec, database, path, options) for path in options.load}
            if kind is databases.PostgreSQL and not options.case and not options.load:
                jobs["tutorial"] = functools.partial(tutorial.check, database, options.dsdesign)
            for name, job in jobs.items():
                try:
                    problems = job()
                except Broken as error:
                    problems = [str(error)]
                for problem in problems:
                    print(f"  FAILED {name}: {problem}", flush=True)
                failures += len(problems)
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())
