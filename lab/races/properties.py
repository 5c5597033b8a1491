"""Judges the outcome of two runs by the properties in docs/reference/verification.md."""

import itertools
from collections.abc import Iterator

from .interleavings import Outcome
from .translation import SET_TABLES, Node, isolation, steps, table_of, translate

PROPERTIES = ["no-lost-update", "invariant", "legal-transition", "once-per-entity", "no-deadlock"]
# A property and its subject.
Check = tuple[str, str]
# A deadlock that may involve locks which `no-deadlock` is documented not to cover.
SHARED_LOCK_DEADLOCK = ("shared-lock-deadlock", "")


def check(name: str, subject: str = "") -> Check:
    """A deadlock involves both runs, so it is compared for the spec as a whole."""
    return name, "" if name == "no-deadlock" else subject


def judge(spec: Node, names: list[str], outcome: Outcome) -> Iterator[tuple[Check, bool]]:
    """Each check that the outcome can show, and whether the outcome violates it."""
    operations = [spec["operations"][name] for name in names]
    is_shared = any(takes_shared_locks(spec, operation) for operation in operations)
    yield check("no-deadlock"), outcome["deadlock"] and not is_shared
    yield SHARED_LOCK_DEADLOCK, outcome["deadlock"] and is_shared
    for item, data in spec["data"].items():
        table = table_of(operations[0], item)
        both_committed = all(table in tables for tables in outcome["committed"])
        if "invariants" in data:
            yield check("invariant", item), both_committed
            continue
        (row,) = outcome["rows"][table]
        for index, operation in enumerate(operations):
            for statement in translate(spec, operation).statements:
                if statement.table == table and statement.marks:
                    lost = not row[statement.marks] & (1 << index)
                    yield check("no-lost-update", item), lost and outcome["succeeded"][index]
        if "states" in data:
            moves = itertools.pairwise(row["history"].split())
            illegal = any(new not in (old, *data["states"].get(old, [])) for old, new in moves)
            yield check("legal-transition", item), illegal
            initial, *later = row["history"].split()
            if row["status"] == initial and set(later) - {initial} and all(outcome["succeeded"]):
                yield check("no-lost-update", item), True
        if all(increments(operation, item) for operation in operations):
            for index, operation in enumerate(operations):
                if "once_per" in operation:
                    yield check("once-per-entity", names[index]), both_committed and row["last_writer"] == 1 << index


def takes_shared_locks(spec: Node, operation: Node) -> bool:
    """InnoDB takes a shared lock for a serializable read, and a gap lock if a locking read finds no row."""
    level = isolation(spec, operation)
    if spec["stores"]["db"]["product"] != "mariadb" or level == "READ COMMITTED":
        return False
    return any(
        statement.table in SET_TABLES if statement.sql.endswith("FOR UPDATE") else level == "SERIALIZABLE"
        for statement in translate(spec, operation).statements
        if not statement.writes and not statement.commits
    )


def increments(operation: Node, item: str) -> bool:
    return any(step.get("update") == "increment" and item in step["writes"] for step in steps(operation))
