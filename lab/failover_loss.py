"""Compares simulated data loss with real PostgreSQL failovers. Usage: python3 -m lab.failover_loss DSDESIGN

A primary replicates asynchronously to one standby through a relay that delays the WAL. The primary stops under load,
the relay drops the WAL in transit, and the standby is promoted. The exit code is 1 unless each prediction is within a
factor of two of the mean number of acknowledged writes lost.
"""

import argparse
import contextlib
import json
import math
import os
import queue
import random
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import psutil

from . import machine
from .products import postgresql, sql
from .servers import Setup

MAX_RATIO = 2
LAGS_MS = (100, 1000)
WRITES_PER_S = 100
WARM_UP_S = 2
CONNECTIONS = 16
FAILOVERS = 10
SEEDS = 40
PRIMARY, STANDBY = 0, 1
# With fsync on, a busy disk would stall commits. Stopping a process does not discard its unflushed writes.
SETUP = Setup(2, {"synchronous_standby_names": "", "fsync": "off"}, [])
SPEC = {
    "dsdesign": 1,
    "system": {"name": "Lab"},
    "topology": {"regions": {"lab": {"zones": ["a", "b"]}}},
    "stores": {"db": {"product": "postgresql", "replicas": ["lab/a", "lab/b"], "failover": "automatic"}},
    "data": {"row": {"store": "db"}},
    "operations": {"insert": {"writes": "row", "rate": f"{WRITES_PER_S}/s"}},
}


def predicted_loss(dsdesign: str, lag_ms: int) -> float:
    """Returns the mean number of acknowledged writes that a simulated failover loses."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump(SPEC, file)
        file.flush()
        command = [dsdesign, "simulate", file.name, "--operation", "insert", "--fault", "leader-loss"]
        command += ["--set", f"lag={lag_ms}ms", "--seeds", f"1..{SEEDS}", "--format", "json"]
        report = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)
    lost: int = next(harm["count"] for harm in report["summary"]["harms"] if harm["kind"] == "lost-writes")
    return lost / SEEDS


def sleep_until(deadline: float) -> None:
    time.sleep(max(0, deadline - time.monotonic()))


def crash_primary(servers: postgresql.Product, processes: list[psutil.Process]) -> None:
    """Stops the primary in immediate mode, and drops the WAL in the relay."""
    # Signal the backends directly. On a busy machine, they would keep committing until the postmaster is scheduled.
    for process in processes:
        with contextlib.suppress(psutil.NoSuchProcess):
            process.send_signal(signal.SIGQUIT)
    servers.network.cut(PRIMARY)
    servers.processes.pop(PRIMARY).child.wait()


def write_until_crash(servers: postgresql.Product, seconds: float, arrivals: random.Random) -> set[int]:
    """Sends open-loop Poisson writes, crashes the primary after `seconds`, and returns the acknowledged rows."""
    idle: queue.SimpleQueue[sql.Client] = queue.SimpleQueue()
    crashing = threading.Event()

    def write(number: int) -> int | None:
        client = idle.get()
        try:
            client.write(number)
            return number
        except servers.errors:
            if not crashing.is_set():
                raise
            return None
        finally:
            idle.put(client)

    with contextlib.ExitStack() as stack:
        for _ in range(CONNECTIONS):
            idle.put(stack.enter_context(servers.connected(PRIMARY)))
        threads = stack.enter_context(ThreadPoolExecutor(CONNECTIONS))
        # Listing processes is slow, and must not delay the crash.
        processes = servers.processes[PRIMARY].family()
        writes = []
        # Arrival times are absolute, so a late wake-up does not lower the rate.
        due = time.monotonic()
        end = due + seconds
        while (due := due + arrivals.expovariate(WRITES_PER_S)) < end:
            sleep_until(due)
            writes.append(threads.submit(write, next(servers.numbers)))
        sleep_until(end)
        crashing.set()
        crash_primary(servers, processes)
    return {number for future in writes if (number := future.result()) is not None}


def measured_loss(lag_ms: int, seed: int) -> int:
    """Fails over a new cluster, and returns the number of acknowledged rows that the promoted standby lacks."""
    lag_s = lag_ms / 1000
    with postgresql.Product(SETUP) as servers:
        servers.network.delay(STANDBY, lag_s)
        acknowledged = write_until_crash(servers, WARM_UP_S + lag_s, random.Random(seed))
        servers.promote(STANDBY)
        return len(acknowledged - servers.kept(STANDBY))


def main() -> int:
    parser = argparse.ArgumentParser(description="Compares simulated data loss with real PostgreSQL failovers.")
    parser.add_argument("dsdesign", help="the executable to check")
    dsdesign = os.path.abspath(parser.parse_args().dsdesign)
    if not shutil.which(dsdesign):
        parser.error(f"{dsdesign} is not an executable")
    if not postgresql.BIN:
        parser.error("PostgreSQL is required; run lab/install.sh")
    machine.withdraw()
    print("| lag | measured mean | range | predicted | predicted / measured |\n|---|---|---|---|---|")
    ratios = []
    for lag_ms in LAGS_MS:
        predicted = predicted_loss(dsdesign, lag_ms)
        losses = [measured_loss(lag_ms, seed) for seed in range(FAILOVERS)]
        mean = statistics.fmean(losses)
        ratios.append(predicted / mean if mean else math.inf)
        print(
            f"| {lag_ms} ms | {mean:.1f} | {min(losses)} to {max(losses)} | {predicted:.1f} | {ratios[-1]:.2f} |",
            flush=True,
        )
    print(f"\nAcknowledged writes lost per failover at {WRITES_PER_S} writes/s, with {FAILOVERS} failovers per row")
    print(f"PostgreSQL {postgresql.Product.version()}, {os.cpu_count()} cores, load average {os.getloadavg()[0]:.1f}")
    return int(not all(1 / MAX_RATIO <= ratio <= MAX_RATIO for ratio in ratios))


if __name__ == "__main__":
    sys.exit(main())
