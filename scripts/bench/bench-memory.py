#!/usr/bin/env python3
"""Checks that repeated analyses in one process do not grow its memory.

    scripts/bench/bench-memory.py DSDESIGN

Sends 10 and then 1,000 `analyze` calls to a new MCP server and compares the peak resident sizes.
"""

import json
import os
import subprocess
import sys
import tempfile

SPEC = "templates/systems/order-platform.yaml"
BOUND = 1.2


def peak_mebibytes(dsdesign: str, analyses: int) -> float:
    parameters = {"name": "analyze", "arguments": {"file": SPEC}}
    with tempfile.TemporaryFile("w+") as requests:
        for number in range(analyses):
            call = {"jsonrpc": "2.0", "id": number, "method": "tools/call", "params": parameters}
            print(json.dumps(call), file=requests)
        requests.seek(0)
        server = subprocess.Popen([dsdesign, "mcp"], stdin=requests, stdout=subprocess.PIPE)
        assert server.stdout is not None
        results = sum(not json.loads(line)["result"]["isError"] for line in server.stdout)
        _, status, usage = os.wait4(server.pid, 0)
    if status or results != analyses:
        sys.exit(f"{results} of {analyses} analyses succeeded; the server's status is {status}")
    return usage.ru_maxrss / (1024 * 1024 if sys.platform == "darwin" else 1024)


def main() -> None:
    few, many = peak_mebibytes(sys.argv[1], 10), peak_mebibytes(sys.argv[1], 1000)
    print(f"1,000 analyses: {many:.0f} MiB, {many / few:.2f} of 10 analyses (at most {BOUND})")
    sys.exit(many / few > BOUND)


if __name__ == "__main__":
    main()
