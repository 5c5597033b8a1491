#!/usr/bin/env python3
"""Checks what `dsdesign test` cannot see in the SQL that `design --format sql` prints for the blueprints' examples.

Usage: check_printed_sql.py DSDESIGN

  - If a stand-in runs a procedure inside a transaction, the printed procedure requires one.
  - References, hashes and advisory locks include the name of the use, because uses share services and databases.
  - No procedure raises the report's timeouts, and one that limits idle time also limits a blocked send.
  - On a real server, a leader that freezes while it is idle or receiving loses its lock within its lease.
"""

import re
import signal
import socket
import struct
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from check_plans import BLUEPRINTS, CheckError, Database, installation, split, temporary_server

TOOL = sys.argv[1]
REPORTED_TIMEOUT = 5
UNITS = {"ms": 0.001, "s": 1, "m": 60, "min": 60, "h": 3600}
# The keys of the shared parts' rows. Their protocols test that these name the use.
ROW_KEYS = {":key", ":payment"}
LEADER = """
dsdesign: 1
system: {name: Poller, stage: greenfield}
uses: {leader: {blueprint: leader, takeover: 8s, rate: 1/s}}
"""
LEASE = 6
FREEZES = {"idle": "", "receiving": "SELECT repeat('x', 1000) FROM generate_series(1, 50000)"}


def run(*arguments: str, spec: str = "") -> str:
    done = subprocess.run([TOOL, *arguments], input=spec, text=True, capture_output=True, check=False)
    if not done.stdout:
        sys.exit(f"printed sql: {' '.join(arguments)}: {done.stderr}")
    return done.stdout


def procedures(sql: str, use: str) -> dict[str, str]:
    return dict(re.findall(rf"^-- procedure: {re.escape(use)}\.([^\s,]+)[^\n]*\n(.*?)^\*/", sql, re.M | re.S))


def steps(script: str) -> list[str]:
    return [text for text, _ in split(script)]


def hidden_transactions(printed: dict[str, str], protocol: str) -> Iterator[str]:
    section = re.split(r"\n(?=\w)", protocol.split("\nprocedures:\n")[1])[0]
    for name, script in re.findall(r"^  (\S+): \|\n((?:    .*\n)+)", section, re.M):
        if name in printed:
            continue
        for transaction in re.findall(r"\bBEGIN\b.*?\bCOMMIT\b", script, re.S):
            for included in re.findall(r"\\include (\S+)", transaction):
                if included in printed and "only inside a transaction" not in printed[included]:
                    yield f"{included}: is tested in the transaction of {name}, but does not require one"


def shared_names(use: str, script: str) -> Iterator[str]:
    for step in steps(script):
        values = []
        # Each use of `home-regions` has its own directory.
        if step.startswith(("\\call", "\\lookup")) and step.split()[1] != "directory":
            arguments = dict(re.findall(r" (\w+)=(.*?)(?= \w+=|$)", step))
            values = [arguments[name] for name in ("event_id", "lease") if name in arguments]
            # A receiver of webhooks deduplicates by the event ID alone.
            if "event_id" not in arguments:
                values += {arguments[name] for name in ("key", "ref") if name in arguments} - ROW_KEYS
        elif re.search(r"pg_advisory|md5\(.*:key\b", step):
            values = [step]
        yield from (f"two uses would share {value}" for value in values if not re.search(rf"'{use}[:/]", value))


def weak_timeouts(script: str) -> Iterator[str]:
    timeouts = dict(re.findall(r"SET (?:LOCAL )?(\w+_timeout) (?:=|TO) ([^;]*);", script))
    for name, value in timeouts.items():
        span = re.fullmatch(r"'([\d.]+) ?(\w+)'", value)
        if not span or not 0 < float(span[1]) * UNITS.get(span[2], 0) <= REPORTED_TIMEOUT:
            yield f"{name} is {value}, which is not within {REPORTED_TIMEOUT} s"
    if "idle_in_transaction_session_timeout" in timeouts and "tcp_user_timeout" not in timeouts:
        yield "no tcp_user_timeout ends a blocked send"


def problems(example: Path) -> list[str]:
    sql = run("design", str(example), "--format", "sql")
    # The example's other uses have separate examples.
    uses = set(re.findall(rf"^-- (\S+), from the blueprint {example.parts[-3]}\.", sql, re.M))
    found = [] if uses else ["no use is printed"]
    for use in sorted(uses):
        printed = procedures(sql, use)
        if not printed:
            found.append(f"{use} has no procedures")
        found += hidden_transactions(printed, run("test", str(example), "--use", use, "--print"))
        for name, script in printed.items():
            found += [f"{name}: {text}" for text in (*shared_names(use, script), *weak_timeouts(script))]
    return [f"{example}: {text}" for text in found]


def frozen_client(server: Database, sql: str) -> socket.socket:
    """Sends a query over TCP, and never reads."""

    def framed(body: bytes) -> bytes:
        return struct.pack("!I", len(body) + 4) + body

    client = socket.create_connection(("127.0.0.1", server.port))
    client.sendall(framed(b"\0\3\0\0user\0postgres\0\0") + b"Q" + framed(sql.encode() + b"\0"))
    return client


def frozen_leaders(server: Database) -> Iterator[str]:
    sql = run("design", "-", "--format", "sql", spec=LEADER)
    printed = procedures(sql, "leader")
    server.run(sql)
    server.search_path = "leader"
    for state, query in FREEZES.items():
        acquire, fence = steps(printed["lead"])[0], printed["work-once"].partition("\\if")[0]
        for name, value in {":lease": f"'{state}'", ":me": "'a'", ":token": "1", ":checkpoint": "0"}.items():
            acquire, fence = acquire.replace(name, value), fence.replace(name, value)
        server.run(acquire)
        with frozen_client(server, f"SET search_path TO leader; {fence} {query}"):
            time.sleep(LEASE)
            # A row keeps the ID of its last writer in xmax, even after a rollback.
            if not server.run(f"SELECT 1 FROM leases WHERE name = '{state}' AND xmax <> 0"):
                yield f"leader: the {state} leader never locked its lease"
            try:
                if not server.run(f"SET lock_timeout = '2s'; {acquire}"):
                    yield f"leader: the lease of the {state} leader has not expired"
            except CheckError as error:
                yield f"leader: no takeover from a leader that froze while {state}: {error}"


def main() -> int:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    examples = sorted(BLUEPRINTS.glob("*/examples/*"))
    with ThreadPoolExecutor(2) as pool:
        found = [problem for some in pool.map(problems, examples) for problem in some]
    if (programs := installation()) and sys.platform == "linux":
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        with temporary_server(programs, port) as server:
            found += frozen_leaders(server)
    else:
        print("frozen leader: skipped, it needs PostgreSQL on Linux")
    print(*found, f"printed sql: {len(examples)} examples, {len(found)} problems", sep="\n")
    return int(bool(found) or not examples)


if __name__ == "__main__":
    sys.exit(main())
