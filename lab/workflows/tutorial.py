"""Runs the commands with which the tutorial loads a schema."""

import contextlib
import os
import pathlib
import re
import subprocess
import tempfile

from .. import machine
from .databases import Database

PAGE = pathlib.Path(__file__).parents[2] / "docs/guide/tutorial.md"


def check(database: Database, dsdesign: str) -> list[str]:
    page = PAGE.read_text()
    [commands] = [block for block in re.findall(r"(?s)```sh\n(.*?)```", page) if "psql" in block]
    database.reset()
    server = {"PGHOST": machine.HOST, "PGPORT": str(database.port), "PGUSER": "lab", "PGDATABASE": "postgres"}
    with tempfile.TemporaryDirectory() as folder:
        spec = re.findall(r"(?s)```yaml\n(.*?)```", page.partition(commands)[0])[-1]
        pathlib.Path(folder, "system.yaml").write_text(spec)
        pathlib.Path(folder, "dsdesign").symlink_to(dsdesign)
        environment = server | {"PATH": f"{folder}:{os.environ['PATH']}"}
        done = subprocess.run(["sh", "-ec", commands], cwd=folder, env=environment, text=True, capture_output=True)
    if done.returncode:
        return [done.stderr]
    with contextlib.closing(database.connect()) as connection:
        tables = database.execute(connection, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'").count
    print(f"  tutorial: {tables} tables", flush=True)
    return [] if tables else ["no table was created"]
