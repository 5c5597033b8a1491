#!/usr/bin/env python3
"""Records the figures of the handbook: handbook-costs.py [--check] DSDESIGN.

Runs `simulate` and `bench` and writes knowledge/handbook/costs.yaml; build again to see them on the
pages. With --check it writes nothing, and fails where the file differs. Only what the seed decides is
taken: counts and virtual time. Use an optimised build.
"""
import difflib
import functools
import json
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
COSTS = ROOT / "knowledge/handbook/costs.yaml"
TOOL = str(pathlib.Path(sys.argv[-1]).resolve())
PLACES = "Simulated. Near means three zones 1.5 ms apart; far means three regions 65 to 120 ms apart."


@functools.cache
def run(command):
    done = subprocess.run([TOOL, *command.split(), "--format", "json"], text=True,
                          capture_output=True, cwd=ROOT / "templates/handbook")
    if done.returncode not in (0, 1):
        sys.exit(f"dsdesign {command}\n{done.stderr}")
    return json.loads(done.stdout)


def time(ms):
    if ms is None:
        return "none"
    return f"{ms / 1000:.1f} s" if ms >= 1000 else f"{ms:.0f} ms" if ms >= 10 else f"{ms:.1f} ms"


def count(number):
    return f"{round(number, 1):g}"


def first(result, phase):
    return result["summary"]["regions"][0][phase]


def harm(result, kind):
    found = next(h for h in result["summary"]["harms"] if h["kind"] == kind)
    return f"{found['count']} of {found['of']}"


CELLS = {
    "messages": lambda r: count(r["costs"]["messages"]),
    "messages a second from each": lambda r: count(r["costs"]["messages"]),
    "round trips": lambda r: count(r["costs"]["round_trips"]),
    "flushes": lambda r: count(r["costs"]["flushes"]),
    "median": lambda r: time(first(r, "before")["p50_ms"]),
    "pause": lambda r: time(r["summary"]["unavailable_median_ms"]),
    "writes lost": lambda r: harm(r, "lost-writes"),
    "stale reads": lambda r: harm(r, "stale-reads"),
    "answered in the isolated region":
        lambda r: f"{first(r, 'during')['answered'] / first(r, 'during')['called']:.0%}",
    "a majority notices after": lambda r: time(r["summary"]["noticed_by_majority_ms"]),
}


def simulated(protocols, names, fault, columns, note, of="operation", seeds="1..3"):
    """A row for each protocol on each part of the playground."""
    def command(name, protocol):
        return (f"simulate playground.yaml --{of} {name} --protocol {protocol}"
                f" --fault {fault} --seeds {seeds}")

    rows = [[protocol, name] + [CELLS[c](run(command(name, protocol))) for c in columns]
            for protocol in protocols for name in names]
    return {"note": f"{note} First row: `dsdesign {command(names[0], protocols[0])}`",
            "columns": ["protocol", of] + columns, "rows": rows}


def metadata(*algorithms):
    """Bytes beside the payload, at the sizes that all of the algorithms are measured at."""
    command = f"bench {' '.join(algorithms)} --rounds 1 --sample-time 10us"
    results = run(command)["operations"]["algorithms"]
    sizes = [{s["size"]: s["metadata_bytes"] for s in r["sizes"]} for r in results]
    shared = [size for size in sizes[0] if all(size in other for other in sizes)][:4]
    return {"note": f"Bytes of metadata: `dsdesign {command}`",
            "columns": [results[0]["parameter"]] + [f"{size:,}" for size in shared],
            "rows": [[r["algorithm"]] + [f"{of[size]:,}" for size in shared]
                     for r, of in zip(results, sizes)]}


def tables():
    sizes, two = ["near-3", "near-5", "far-3", "far-5"], ["near-3", "far-3"]
    usual = ["messages", "round trips", "median", "pause"]
    crash = f"{PLACES} Median is write latency from the first zone; pause is downtime after a leader crash."
    loss = f"{PLACES} Median is write latency from the first zone, before the leader and its disk are lost."
    return {
        "raft": simulated(["raft"], sizes, "leader-crash", usual, crash),
        "paxos": simulated(["multi-paxos"], sizes, "leader-crash", usual, crash),
        "pbft": simulated(["pbft"], ["near-4", "far-4"], "leader-crash", usual, crash),
        "quorum": simulated(["leaderless-quorum"], two, "leader-crash", usual[:3],
                            f"{PLACES} Median is write latency from the first zone."),
        "primary": simulated(["primary-backup-async", "primary-backup-sync"], two, "leader-loss",
                             ["median", "pause", "writes lost"], loss),
        "schemes": simulated(["primary-backup-async", "raft"], two,
                             "leader-loss", ["median", "pause", "writes lost"], loss),
        "cut": simulated(["raft", "multi-leader"], ["everywhere"], "partition",
                         ["median", "answered in the isolated region", "stale reads"],
                         "Simulated on three regions 65 to 120 ms apart. A network partition then isolates one."),
        "commit": simulated(["2pc", "saga-orchestration"], ["near-order", "far-order"],
                            "leader-crash", ["messages", "round trips", "flushes", "median"],
                            f"{PLACES} Three steps on three stores, including the work of each step."),
        "outbox": simulated(["outbox", "dual-write"], ["publish"], "leader-crash",
                            ["messages", "flushes", "median"], "Simulated in one region."),
        "lease": simulated(["lease-with-token"], ["lock"], "leader-crash", ["pause"],
                           "Simulated: the holder of a 15 s lease crashes. The lease is renewed every 4 s.",
                           of="coordination"),
        "detectors": simulated(["heartbeat", "phi-accrual", "swim"], ["watch"], "leader-crash",
                               ["messages a second from each", "a majority notices after"],
                               "Simulated: one of five members crashes; the interval is 1 s.",
                               of="failure-detection"),
        "vector-clock": metadata("lamport-clock", "vector-clock", "version-vector"),
        "counters": metadata("grow-only-counter", "pn-counter", "bounded-counter"),
        "sets": metadata("or-set"),
    }


def main():
    if len(sys.argv) < 2 or sys.argv[1:-1] not in ([], ["--check"]) or sys.argv[-1].startswith("-"):
        sys.exit(__doc__)
    lines = ["# Written by scripts/generate/handbook-costs.py; do not edit."]
    for name, table in tables().items():
        lines += [f"{name}:", f"  note: {json.dumps(table['note'])}",
                  f"  columns: {json.dumps(table['columns'])}", "  rows:"]
        lines += [f"    - {json.dumps(row)}" for row in table["rows"]]
    if "--check" not in sys.argv:
        COSTS.write_text("\n".join(lines) + "\n")
        return
    changes = list(difflib.unified_diff(COSTS.read_text().splitlines(), lines, "recorded", "run", lineterm=""))
    if changes:
        sys.exit("\n".join(changes))


main()
