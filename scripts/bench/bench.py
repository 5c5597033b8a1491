#!/usr/bin/env python3
"""Times the runs that people wait for, each beside something else on the same machine.

    scripts/bench/bench.py DSDESIGN

Medians of seven runs. Exits with 1 where a bound is missed. Needs pytm and PyYAML,
which `make bench` installs.
"""

import glob
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

STARTER = "templates/systems/order-platform.yaml"
NEW_SYSTEMS = ["Tests/Fixtures/designs/*.yaml", "templates/systems/requirements.yaml"]
# The ceiling on advice without benchmarks is for a first spec, which has at most this many lines.
SHORT_SPEC = 50
BLUEPRINT_EXAMPLES = ["knowledge/blueprints/*/examples/*.yaml"]
EXISTING_SYSTEMS = ["Tests/Fixtures/systems/*.yaml"]
LOAD = "import sys, yaml; yaml.load(open(sys.argv[1]), Loader=yaml.CSafeLoader)"
# A threat model as large as the starter: four services, four stores, five requests that each reach a store.
MODEL = """
from pytm import TM, Actor, Dataflow, Datastore, Server
model, user = TM("shop", description="shop"), Actor("user")
services = [Server(f"service {n}") for n in range(4)]
stores = [Datastore(f"store {n}") for n in range(4)]
for n in range(5):
    Dataflow(user, services[n % 4], f"request {n}")
    Dataflow(services[n % 4], stores[n % 4], f"access {n}")
model.check()
model.resolve()
print(len(model.findings))
"""


def measure(*command, codes=(0,), runs=8):
    """Seconds, and the peak of memory in MiB."""
    times, peak = [], 0
    for _ in range(runs):
        start = time.perf_counter()
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        times.append(time.perf_counter() - start)
        peak = max(peak, usage.ru_maxrss / 1024)
        if os.waitstatus_to_exitcode(status) not in codes:
            sys.exit(f"{command[0]} failed with {status}")
    return statistics.median(times[1:] or times), peak


def holds(name, run, other, seconds, bound, mebibytes=None):
    ratio = run[0] / seconds
    beside = f"{ratio:.2f} of {other} (at most {bound})"
    limit = f" (under {mebibytes})" if mebibytes else ""
    print(f"{name:24} {run[0] * 1000:6.0f} ms, {run[1]:4.0f} MiB{limit}, {beside}")
    return ratio <= bound and (not mebibytes or run[1] < mebibytes)


def paired(command: Sequence[str], reference: Sequence[str]) -> tuple[tuple[float, float], float]:
    """Runs two commands in turn, because a machine's speed drifts. Returns the pair with the median ratio."""
    pairs = [(measure(*command, runs=1), measure(*reference, runs=1)[0]) for _ in range(7)]
    return sorted(pairs, key=ratio_of)[len(pairs) // 2]


def ratio_of(pair: tuple[tuple[float, float], float]) -> float:
    return pair[0][0] / pair[1]


def holds_beside_pytm(name: str, commands: list[Sequence[str]], bound: float) -> bool:
    """Checks the slowest of the commands against a ceiling, in multiples of pytm's time."""
    run, seconds = max((paired(command, (sys.executable, "-c", MODEL)) for command in commands), key=ratio_of)
    return holds(name, run, "pytm", seconds, bound)


def reports_hold(
    name: str, patterns: list[str], slowest: float, median: float | None = None, options: Sequence[str] = ()
) -> bool:
    """Ranks a set of specs by one report each, and then checks the median and the three slowest."""
    commands = [(*analyze, spec, *options) for pattern in patterns for spec in glob.glob(pattern)]
    commands.sort(key=lambda command: measure(*command, runs=1))
    median_holds = median is None or holds_beside_pytm(f"{name}, median", [commands[len(commands) // 2]], median)
    return holds_beside_pytm(f"{name}, slowest", commands[-3:], slowest) and median_holds


def short_specs(patterns: list[str]) -> list[str]:
    specs = [spec for pattern in patterns for spec in glob.glob(pattern)]
    return [spec for spec in specs if Path(spec).read_text().count("\n") <= SHORT_SPEC]


analyze = (sys.argv[1], "analyze")
quick = (*analyze, "--format", "concise", "--evidence", "none")
with tempfile.NamedTemporaryFile(suffix=".yaml") as large, tempfile.NamedTemporaryFile(suffix=".yaml") as medium:
    subprocess.run([sys.executable, "scripts/bench/large_system.py", "10000"], stdout=large, check=True)
    subprocess.run([sys.executable, "scripts/bench/large_system.py", "300"], stdout=medium, check=True)
    large_run, load_seconds = paired(
        (*analyze, large.name, "--evidence", "none", "--format", "json"), (sys.executable, "-c", LOAD, large.name)
    )
    results = [
        holds_beside_pytm("starter, concise", [(*quick, STARTER)], 0.5),
        holds_beside_pytm("starter, default report", [(*analyze, STARTER)], 3),
        reports_hold("advice alone", short_specs(NEW_SYSTEMS), slowest=1, median=0.5, options=("--evidence", "none")),
        reports_hold("advice", NEW_SYSTEMS, slowest=3, median=1),
        reports_hold("blueprints", BLUEPRINT_EXAMPLES, slowest=5, median=1),
        reports_hold("systems", EXISTING_SYSTEMS, slowest=30),
        holds_beside_pytm("300 operations", [(*analyze, medium.name)], 20),
        holds("10,000 operations", large_run, "PyYAML's C loader", load_seconds, 3, 500),
        holds(
            "fix, 300 operations",
            measure(sys.argv[1], "fix", "--all", "--diff", medium.name, codes=(0, 1)),
            "one analysis",
            measure(*analyze, medium.name, "--evidence", "none")[0],
            10,
        ),
    ]
sys.exit(not all(results))
