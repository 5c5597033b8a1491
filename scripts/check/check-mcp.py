#!/usr/bin/env python3
"""The official MCP client does a whole task with each tool, and speaks each revision.

    "$(scripts/test/venv.sh 'mcp>=2.4,<3')/python" scripts/check/check-mcp.py DSDESIGN
"""
import asyncio
import json
import pathlib
import sys
import tempfile
from unittest import mock

import jsonschema
from mcp import Client, StdioServerParameters

BANK = """\
dsdesign: 1
system: {name: Bank}
topology: {regions: {eu: {zones: [a, b, c]}}}
stores:
  db:
    product: postgresql
    replicas: [eu/a, eu/b, eu/c]
    failover: {mode: automatic, fencing: stonith}
data: {balance: {store: db, class: money}}
operations:
  pay: {reads: [balance], writes: [balance], guard: row-lock, requirements: {data_loss: none}}
"""
LOSS = "async-failover-loses-writes"
STALE_READ = [(0, "invoke", "write", 1), (0, "ok", "write", 1), (1, "invoke", "read", None), (1, "ok", "read", None)]


async def review(client, folder):
    """From the format to a fix that was tried; gives the tools that it did not need."""
    schemas = {tool.name: tool.input_schema for tool in (await client.list_tools()).tools}
    unused = set(schemas)

    async def call(tool, **arguments):
        jsonschema.validate(arguments, schemas[tool])
        result = await client.call_tool(tool, arguments)
        assert not result.is_error, result.content[0].text
        unused.discard(tool)
        for hint in result.structured_content.get("next", []):
            jsonschema.validate(hint["arguments"], schemas[hint["tool"]])
        return result.structured_content

    example = (await call("format"))["guide"]
    assert (await call("validate", text=example))["data"] == {"valid": True}
    wrong = (await call("validate", text=BANK.replace("replicas", "replica")))["data"]
    assert not wrong["valid"] and "replicas" in wrong["problems"], wrong

    (folder / "compose.yaml").write_text("services: {db: {image: 'postgres:16'}}")
    assert "anonymous-volume" in str((await call("scan"))["data"]["report"])

    (folder / "system.yaml").write_text(BANK)
    page = await call("analyze", file="system.yaml")
    assert "not ready" in page["data"]["verdict"] and LOSS in page["data"]["findings"][0]["finding"], page
    finding = await call(page["next"][0]["tool"], **page["next"][0]["arguments"], finding="1")
    assert "synchronous_standby_names" in finding["data"]["settings"][0], finding
    run = await call(finding["next"][0]["tool"], **finding["next"][0]["arguments"])
    assert run["data"]["shown"] and "lost" in run["data"]["run"], run
    assert "standby" in (await call("explain", id=LOSS))["guide"]
    assert "pauses" in str((await call("details", file="system.yaml", subject="pay"))["data"]["when_lost"])
    assert not (await call("verify", file="system.yaml"))["data"].get("violations")
    races = (await call("verify", text=BANK.replace("row-lock", "none")))["data"]["violations"]
    assert "no-lost-update balance" in races[0]["checks"] and races[0]["verified_edits"], races

    waits = {"synchronous_standby_names": "ANY 1 (b, c)"}
    assert "ANY 1 (b, c)" in (await call("product", name="postgresql", settings=waits))["data"]["product"]
    mended = BANK.replace("    replicas:", f"    settings: {json.dumps(waits)}\n    replicas:")
    change = (await call("diff", old_file="system.yaml", new_text=mended))["data"]
    assert not change["weaker"] and LOSS in change["changes"], change
    target = (await call("design", file="system.yaml"))["data"]["files"][0]["text"]
    assert LOSS not in str((await call("analyze", text=target))["data"]), target

    assert (await call("query", file="system.yaml", expression="stores['db'].nodes"))["data"]["value"] == "3"
    assert "27" in (await call("calculate", kind="retries", arguments=["--attempts", "3", "--depth", "3"]))["data"]["result"]
    history = "\n".join(json.dumps(dict(zip(["process", "type", "f", "value"], event))) for event in STALE_READ)
    assert (await call("check_history", text=history, model="register"))["data"]["verdict"] == "violated"
    return unused


async def main(program):
    for revision, mode in [("2026-07-28", "auto"), ("2025-11-25", "legacy"), ("2025-06-18", "legacy")]:
        # The client always offers the newest handshake that it knows.
        offer = mock.patch("mcp.client.session.LATEST_HANDSHAKE_VERSION", min(revision, "2025-11-25"))
        with tempfile.TemporaryDirectory() as folder, offer:
            async with Client(StdioServerParameters(command=program, args=["mcp"], cwd=folder), mode=mode) as client:
                assert client.protocol_version == revision, client.protocol_version
                unused = await review(client, pathlib.Path(folder))
                assert not unused, unused
        print(f"mcp: {revision}: every tool did its task")


asyncio.run(main(str(pathlib.Path(sys.argv[1]).resolve())))
