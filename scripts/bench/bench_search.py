#!/usr/bin/env python3
"""Compares the model checker's search engine with SPIN on Gray and Lamport's two-phase commit.

    scripts/bench/bench_search.py SEARCH_BENCHMARK

Both must find the published state counts. SPIN's verifier is compiled with -O2, for safety checks
only and without partial-order reduction. Times are medians of seven whole processes. Exits with 1
if the engine explores fewer than half as many states per second as SPIN.
"""

import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

STATES = {3: 288, 5: 8_832, 7: 296_448}
MINIMUM_RATIO = 0.5


def promela(managers: int) -> str:
    """The same model as TwoPhaseCommitModel: one atomic step for each action of the TLA+ module."""
    indices = range(managers)
    votes = " && ".join(f"received[{i}]" for i in indices)
    committed = " || ".join(f"rm[{i}] == COMMITTED" for i in indices)
    aborted = " || ".join(f"rm[{i}] == ABORTED" for i in indices)
    steps = [f"tm == WORKING && {votes} -> tm = COMMITTED", "tm == WORKING -> tm = ABORTED"]
    for i in indices:
        steps += [
            f"tm == WORKING && sent[{i}] && !received[{i}] -> received[{i}] = 1",
            f"rm[{i}] == WORKING -> rm[{i}] = PREPARED; sent[{i}] = 1",
            f"rm[{i}] == WORKING -> rm[{i}] = ABORTED",
            f"tm == COMMITTED && rm[{i}] != COMMITTED -> rm[{i}] = COMMITTED",
            f"tm == ABORTED && rm[{i}] != ABORTED -> rm[{i}] = ABORTED",
        ]
    steps.append(f"({committed}) && ({aborted}) -> assert(false)")
    options = "\n".join(f"  :: d_step {{ {step} }}" for step in steps)
    return f"""
#define WORKING 0
#define PREPARED 1
#define COMMITTED 2
#define ABORTED 3
byte tm, rm[{managers}];
bit sent[{managers}], received[{managers}];
active proctype protocol() {{
end: do
{options}
  od
}}
"""


def run(command: list[str], folder: Path) -> tuple[str, float]:
    """The output of a command, and its median time in seconds."""
    times = []
    output = ""
    for _ in range(7):
        start = time.perf_counter()
        output = subprocess.run(command, cwd=folder, check=True, capture_output=True, text=True).stdout
        times.append(time.perf_counter() - start)
    return output, statistics.median(times)


def run_spin(managers: int, folder: Path) -> tuple[int, float]:
    (folder / "model.pml").write_text(promela(managers))
    for command in (["spin", "-a", "model.pml"], ["cc", "-O2", "-DSAFETY", "-DNOREDUCE", "-o", "pan", "pan.c"]):
        subprocess.run(command, cwd=folder, check=True, capture_output=True)
    # A hash table of 2^20 slots fits these models; SPIN's default of 2^24 only costs it time.
    output, seconds = run(["./pan", "-w20"], folder)
    stored = re.search(r"(\d+) states, stored", output)
    if stored is None or "errors: 0" not in output:
        sys.exit(f"SPIN did not verify the model:\n{output}")
    return int(stored[1]), seconds


def main() -> int:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    if shutil.which("spin") is None:
        sys.exit("spin is not installed (Debian: apt install spin)")
    engine = str(Path(sys.argv[1]).resolve())
    ratio = 0.0
    with tempfile.TemporaryDirectory() as name:
        for managers, expected in STATES.items():
            output, seconds = run([engine, str(managers)], Path(name))
            spin_states, spin_seconds = run_spin(managers, Path(name))
            if (int(output), spin_states) != (expected, expected):
                sys.exit(f"expected {expected} states, but the engine found {int(output)} and SPIN {spin_states}")
            ratio = spin_seconds / seconds
            print(
                f"two-phase commit, {managers} managers: {expected:7,} states in {seconds * 1000:4.0f} ms "
                f"({expected / seconds:9,.0f}/s); SPIN {spin_seconds * 1000:4.0f} ms"
            )
    print(f"{ratio:.2f} times SPIN's states per second on the largest model (at least {MINIMUM_RATIO})")
    return int(ratio < MINIMUM_RATIO)


if __name__ == "__main__":
    sys.exit(main())
