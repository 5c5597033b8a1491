"""Translates a generated operation to SQL, following docs/reference/format.md and docs/reference/verification.md.

This must stay independent of the checker's compiler: change it only to match the documented meaning of a key.

Each item is a table. A run changes column `a` or `b` by adding its own bit, so the final value shows whose changes
survived. A bounded item has one unit left, and a table that receives inserts has room for one row.
"""

import dataclasses
import itertools
from typing import Any

Node = dict[str, Any]

COLUMNS = {
    "version": "int DEFAULT 0",
    "last_writer": "int DEFAULT 0",
    "a": "int DEFAULT 0",
    "b": "int DEFAULT 0",
    "units": "int DEFAULT 1",
    "status": "varchar(8) DEFAULT 'due'",
    "history": "varchar(40) DEFAULT 'due'",
}
# These tables start with one row for each key.
ROW_TABLES = {
    **dict.fromkeys(["balance", "points", "stock", "bill"], "PRIMARY KEY (id)"),
    "stock_constrained": "PRIMARY KEY (id), CHECK (units >= 0)",
}
SET_TABLES = {"entries": "INDEX", "entries_constrained": "UNIQUE INDEX"}
LEVEL_SETTINGS = {"postgresql": "default_transaction_isolation", "mariadb": "transaction_isolation"}


@dataclasses.dataclass(frozen=True)
class Statement:
    # A format string with the fields `key`, `bit` and the columns that the run has read from the table.
    sql: str
    table: str = ""
    # The run rolls back and stops unless the statement returns or changes this many rows...
    rows: int | None = None
    # ...and the returned row has this column and value.
    requires: tuple[str, str | int] | None = None
    # The column to which the statement adds the run's bit.
    marks: str = ""
    writes: bool = False
    begins: bool = False
    commits: bool = False


@dataclasses.dataclass(frozen=True)
class Program:
    session: tuple[str, ...]
    statements: tuple[Statement, ...]


def schema() -> list[str]:
    columns = ", ".join(f"{name} {kind}" for name, kind in COLUMNS.items())
    return [
        *(f"CREATE TABLE {name} (id int, {columns}, {keys})" for name, keys in ROW_TABLES.items()),
        *(f"CREATE TABLE {name} (id int, {columns})" for name in SET_TABLES),
        *(f"CREATE {index} {name}_id ON {name} (id)" for name, index in SET_TABLES.items()),
    ]


def select(table: str) -> str:
    return f"SELECT {', '.join(COLUMNS)} FROM {table} WHERE id = {{key}}"


def accesses(operation: Node, step: Node, kind: str) -> dict[str, Node]:
    """The details of each item override those of the step, which override those of the operation."""
    items = step.get(kind, [])
    return {item: operation | step | (items[item] if isinstance(items, dict) else {}) for item in items}


def steps(operation: Node) -> list[Node]:
    return list(operation.get("steps", [operation]))


def table_of(operation: Node, item: str) -> str:
    for step in steps(operation):
        if details := accesses(operation, step, "writes").get(item):
            name = "entries" if details.get("update") == "append" else item
            return f"{name}_constrained" if details["guard"] in ("constraint", "unique-index") else name
    return item


def transactions(operation: Node) -> list[list[Node]]:
    """Groups the steps. If it is unknown whether two writing steps share a transaction, they do not."""
    first, *_ = every = steps(operation)
    is_transactional = "isolation" in operation or operation["guard"] == "row-lock"
    if is_transactional and "transaction" not in first and sum("writes" in step for step in every) == 1:
        return [every]
    groups = [[first]]
    for previous, step in itertools.pairwise(every):
        if previous.get("transaction") != step.get("transaction") or (
            "transaction" not in step and "writes" in previous
        ):
            groups.append([])
        groups[-1].append(step)
    return groups


def read(table: str, data: Node, details: Node) -> Statement:
    sql = select(table) + (" FOR UPDATE" if details["guard"] == "row-lock" else "")
    if table in SET_TABLES:
        return Statement(sql, table, rows=0)
    if "state" in details:
        return Statement(sql, table, rows=1, requires=("status", details["state"]))
    return Statement(sql, table, rows=1, requires=("units", 1) if "invariants" in data else None)


def write(table: str, data: Node, details: Node) -> Statement:
    if table in SET_TABLES:
        return Statement(f"INSERT INTO {table} (id) VALUES ({{key}})", table, rows=1, writes=True)
    values, marks = {"version": "version + 1", "last_writer": "{bit}"}, ""
    if "to" in details:
        values["status"] = f"'{details['to']}'"
    elif "invariants" in data:
        values["units"] = "units - 1" if details.get("update") == "decrement" else "{units} - 1"
    else:
        fields = details.get("fields", ["a"])
        marks = "a" if fields == "all" else fields[0]
        values[marks] = (marks if details.get("update") == "increment" else f"{{{marks}}}") + " + {bit}"
        if fields == "all":
            values |= {"b": "{b}", "status": "'{status}'"}
    if "status" in values:
        values["history"] = f"CONCAT(history, ' ', {values['status']})"
    sql = f"UPDATE {table} SET {', '.join(f'{name} = {value}' for name, value in values.items())} WHERE id = {{key}}"
    if "from" in details:
        sql += f" AND status = '{details['from']}'"
    if details["guard"] in ("compare-and-set", "version"):
        sql += " AND version = {version}"
    return Statement(sql, table, rows=1, marks=marks, writes=True)


def isolation(spec: Node, operation: Node) -> str:
    store = spec["stores"]["db"]
    level: str = operation.get("isolation", store["settings"][LEVEL_SETTINGS[store["product"]]])
    return level.replace("-", " ").upper()


def translate(spec: Node, operation: Node) -> Program:
    statements = []
    for transaction in transactions(operation):
        first, *rest = (
            statement(table_of(operation, item), spec["data"][item], details)
            for step in transaction
            for kind, statement in (("reads", read), ("writes", write))
            for item, details in accesses(operation, step, kind).items()
        )
        if rest:
            statements += [dataclasses.replace(first, begins=True), *rest, Statement("COMMIT", commits=True)]
        else:
            statements.append(dataclasses.replace(first, commits=True))
    store = spec["stores"]["db"]
    scope = "SESSION CHARACTERISTICS AS" if store["product"] == "postgresql" else "SESSION"
    session = [f"SET {scope} TRANSACTION ISOLATION LEVEL {isolation(spec, operation)}"]
    for name, value in store["settings"].items():
        if name not in LEVEL_SETTINGS.values():
            session.append(f"SET SESSION {name} = {value}")
    return Program(tuple(session), tuple(statements))
