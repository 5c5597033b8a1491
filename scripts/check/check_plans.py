#!/usr/bin/env python3
"""Checks that the blueprints' statements do not read more rows as the history grows.

Usage: check_plans.py DSDESIGN [--rows N] [--postgres DIR] [FILE ...]

  FILE        a history; the default is Tests/Fixtures/history/*.sql, which must cover every blueprint
  --rows      the number of old rows; the default is 1,000,000, and the least is 50,000
  --postgres  the directory of PostgreSQL's programs

A history starts with `-- example: BLUEPRINT/examples/NAME.yaml USE`. The rest is SQL that runs after the schema of
`design --format sql`, with the use's search path. It inserts current_setting('history.rows')::int finished rows and a
few live ones. It runs twice, with N rows and with a tenth of that.

The check compares the generic plans of the use's printed statements, of the SQL functions that they call, and of the
foreign key checks of their deletions. A statement fails if it cannot be planned, if it scans a table that grows, or if
it is estimated to read more than N / 1000 rows by an index, and three times as many as its LIMIT and as in the shorter
history. To allow a scan, write `-- scans: REASON` on a line of the statement or directly above it. Triggers and
PL/pgSQL are not examined.
"""

import argparse
import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

BLUEPRINTS = Path("knowledge/blueprints")
NOBODY = 65534
DEFAULT_PORT = 5432
GROWTH = 3
# The planner rightly scans a smaller table, even if it has an index.
LARGE_TABLE = 5000
RANDOM_PAGE_COST = 4
SETTINGS = [
    "listen_addresses=",
    "fsync=off",
    "full_page_writes=off",
    "wal_level=minimal",
    "max_wal_senders=0",
    "autovacuum=off",
    "jit=off",
    "max_parallel_workers_per_gather=0",
    "plan_cache_mode=force_generic_plan",
    "client_min_messages=error",
]
IN_INDEX_ORDER = "SET enable_sort = off; SET enable_bitmapscan = off;"
QUOTED = r"""'[^']*'|"[^"]*"|\$\$.*?\$\$"""
TOKEN = re.compile(rf"{QUOTED}|--[^\n]*|::|:[A-Za-z_]\w*|\w+|.", re.S)
UNPLANNED = re.compile(r"(BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|RESET|LOCK|LISTEN|NOTIFY)\b", re.I)
GUESSES = ["text", "bigint", "timestamptz", "interval", "boolean", "jsonb", "bigint[]", "text[]"]
FUNCTIONS = """
SELECT coalesce(json_agg(json_build_array(proname, prosrc, coalesce(proargnames, '{}'), proargtypes::regtype[])), '[]')
FROM pg_proc p JOIN pg_language l ON l.oid = prolang
WHERE lanname = 'sql' AND pronamespace <> 'pg_catalog'::regnamespace AND pg_function_is_visible(p.oid)"""
# For each foreign key, the parent table and what PostgreSQL looks up when a row of it is deleted.
FOREIGN_KEYS = """
SELECT coalesce(json_agg(json_build_array(n.nspname || '.' || t.relname, format('SELECT FROM %s WHERE %s',
  conrelid::regclass,
  (SELECT string_agg(format('%I = :key', attname), ' AND ') FROM pg_attribute
    WHERE attrelid = conrelid AND attnum = ANY (conkey))))), '[]')
FROM pg_constraint JOIN pg_class t ON t.oid = confrelid JOIN pg_namespace n ON n.oid = t.relnamespace"""
SIZES = """
SELECT json_object_agg(schemaname || '.' || c.relname, reltuples)
FROM pg_stat_user_tables JOIN pg_class c ON c.oid = relid"""

Node = dict[str, Any]


class CheckError(Exception):
    pass


@dataclass
class Statement:
    procedure: str
    text: str
    may_scan: bool
    # For a statement in a function, the names and types of the function's arguments.
    arguments: dict[str, str] = field(default_factory=dict)


@dataclass
class Database:
    """A database of the temporary server."""

    programs: Path
    socket: str
    name: str = "postgres"
    search_path: str = "public"
    port: int = DEFAULT_PORT

    def run(self, sql: str) -> str:
        command = [str(self.programs / "psql"), "-XqAt", "-h", self.socket, "-U", "postgres", "-d", self.name]
        command += ["-p", str(self.port), "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse"]
        script = f"SET search_path TO {self.search_path};\n{sql}"
        done = subprocess.run(command, input=script, env={}, text=True, capture_output=True, check=False)
        if done.returncode:
            raise CheckError(done.stderr.strip())
        return done.stdout

    def json(self, sql: str) -> Any:
        return json.loads(self.run(sql))


def installation() -> Path | None:
    folders = [Path(found).resolve().parent for found in [shutil.which("initdb")] if found]
    for pattern in ("usr/lib/postgresql/*/bin", "usr/pgsql-*/bin", "opt/homebrew/opt/postgresql*/bin"):
        folders += sorted(Path("/").glob(pattern), reverse=True)
    return next((folder for folder in folders if (folder / "postgres").exists()), None)


@contextlib.contextmanager
def temporary_server(programs: Path, port: int | None = None) -> Iterator[Database]:
    """Starts a server on a Unix socket. With a port, it also listens on the loopback interface."""
    with tempfile.TemporaryDirectory(prefix="dsdesign-plans-") as folder:
        options: dict[str, Any] = {"cwd": folder, "env": {}, "stdout": subprocess.DEVNULL}
        if os.geteuid() == 0:
            os.chown(folder, NOBODY, NOBODY)
            options |= {"user": NOBODY, "group": NOBODY, "extra_groups": []}
        initdb = [str(programs / "initdb"), "-N", "-A", "trust", "-U", "postgres", "-E", "UTF8", "--no-locale", "data"]
        subprocess.run(initdb, check=True, **options)
        command = [str(programs / "postgres"), "-D", "data", "-k", folder, *(f"--{each}" for each in SETTINGS)]
        if port:
            command += ["-h", "127.0.0.1", "-p", str(port)]
        log = Path(folder, "log")
        with log.open("w") as file, subprocess.Popen(command, stderr=file, **options) as server:
            try:
                while "ready to accept connections" not in log.read_text():
                    if server.poll() is not None:
                        sys.exit(f"plans: PostgreSQL did not start: {log.read_text()}")
                    time.sleep(0.05)
                yield Database(programs, folder, port=port or DEFAULT_PORT)
            finally:
                server.send_signal(signal.SIGQUIT)


def split(source: str) -> Iterator[tuple[str, bool]]:
    """Yields each statement or command on one line, and whether a comment allows it to scan."""
    text, depth, may_scan = "", 0, False
    for match in TOKEN.finditer(source + "\n"):
        token = match[0]
        if token.startswith("--"):
            # A comment after the semicolon belongs to the statement before it.
            if text or not source[: match.start()].rpartition("\n")[2].strip():
                may_scan |= bool(re.search(r"-- scans: \S", token))
            continue
        depth += (token == "(") - (token == ")")
        is_command = text.startswith("\\") and not text.startswith("\\try")
        if token == "\n" and text.rstrip().endswith("\\"):
            text = text.rstrip()[:-1]
        elif text and depth == 0 and token == ("\n" if is_command else ";"):
            rest = "" if is_command else source[match.end() :].partition("\n")[0]
            yield text.strip().removesuffix(";"), may_scan or bool(re.search(r"-- scans: \S", rest))
            text, may_scan = "", False
        elif not token.isspace():
            text += token
        elif text and not text.endswith(" "):
            text += " "
    if text:
        yield text.strip(), may_scan


def statements(procedure: str, source: str) -> Iterator[Statement]:
    for text, may_scan in split(source):
        command, _, rest = text.partition(" ")
        if command in ("\\for", "\\try"):
            text = rest
        elif command in ("\\if", "\\elif") and "(" in rest:
            text = f"SELECT WHERE {rest}"
        elif command.startswith("\\"):
            # The arguments of a call are expressions, which can have subqueries.
            arguments = re.split(r" \w+=", rest)[1:]
            if not any(re.search(r"\bSELECT\b", each, re.I) for each in arguments):
                continue
            text = f"SELECT {', '.join(arguments)}"
        if not UNPLANNED.match(text):
            yield Statement(procedure, text, may_scan)


class Planner:
    """Plans statements. A variable has the type of the column that sets it, or else the one that its place needs."""

    def __init__(self, database: Database) -> None:
        self.database = database
        self.types = {"found": "boolean", "rows": "bigint", "run": "bigint"}

    def learn(self, statement: Statement) -> None:
        with contextlib.suppress(CheckError):
            sql, types = self.bind(statement)
            typed = re.sub(r"\$(\d+)\b", lambda match: cast(match[0], types[int(match[1]) - 1]), sql)
            for line in self.database.run(f"{typed} \\gdesc").splitlines():
                name, _, kind = line.partition("|")
                if kind not in ("", "text", "void", "record"):
                    self.types[name] = kind

    def bind(self, statement: Statement) -> tuple[str, list[str]]:
        """Returns the statement with a parameter for each mention of a variable, and their types."""
        tokens = TOKEN.findall(self.bind_arguments(statement))
        names = []
        for index, token in enumerate(tokens):
            if re.fullmatch(r":\w+", token):
                names.append(token[1:])
                tokens[index] = f"${len(names)}"
        sql = "".join(tokens)
        known = statement.arguments or self.types
        errors = []
        # Two procedures can use one name for different types.
        for types in ([known.get(name, "unknown") for name in names], ["unknown"] * len(names)):
            try:
                return sql, self.complete(sql, types)
            except CheckError as error:
                errors.append(error)
        raise errors[0]

    def bind_arguments(self, statement: Statement) -> str:
        """Turns a function's arguments into variables. As in PostgreSQL, a column of the same name comes first."""
        text, names = statement.text, list(statement.arguments)
        if not names:
            return text
        text = re.sub(r"\$(\d+)", lambda match: f":{names[int(match[1]) - 1]}", text)
        text = re.sub(rf"\b{statement.procedure.split()[-1]}\.(\w+)", r":\1", text)
        while True:
            # A constant stands in for each variable, so that only names are left to resolve.
            sql = text
            for name, kind in statement.arguments.items():
                sql = re.sub(rf"(?<!:):{name}\b", f"(NULL::{kind})", sql)
            message, position = self.error(sql, []) or ("", 0)
            missing = re.search(r'column "(\w+)" does not exist', message)
            if not missing or missing[1] not in names:
                return text
            word = rf"(?<!:)\b{missing[1]}\b"
            start = list(re.finditer(word, text))[len(re.findall(word, sql[:position]))].start()
            text = f"{text[:start]}:{text[start:]}"

    def error(self, sql: str, types: list[str]) -> tuple[str, int] | None:
        """Returns why the statement cannot be prepared, and where."""
        try:
            self.database.run(prepare(sql, types))
        except CheckError as error:
            message, _, position = str(error).partition(" at character ")
            return message, int(position) - 1 - prepare(sql, types).index(sql) if position.isdigit() else len(sql)
        return None

    def complete(self, sql: str, types: list[str]) -> list[str]:
        """Guesses the types that PostgreSQL cannot infer, starting with the parameters next to the error."""
        error = self.error(sql, types)
        if not error:
            return types
        message, position = error
        if untyped := re.search(r"data type of parameter \$(\d+)", message):
            suspects = [int(untyped[1]) - 1]
        else:
            places = sorted(re.finditer(r"\$(\d+)", sql), key=lambda match: abs(match.start() - position))
            suspects = [int(match[1]) - 1 for match in places]
        for index in [each for each in suspects if types[each] == "unknown"][:3]:
            for guess in GUESSES:
                guessed = [*types[:index], guess, *types[index + 1 :]]
                after = self.error(sql, guessed)
                if not after or after[1] > position or (after != error and "type of parameter" in after[0]):
                    return self.complete(sql, guessed)
        raise CheckError(message)


def cast(parameter: str, kind: str) -> str:
    return parameter if kind == "unknown" else f"({parameter}::{kind})"


def prepare(sql: str, types: list[str]) -> str:
    return f"PREPARE shipped{'(' + ', '.join(types) + ')' if types else ''} AS {sql};"


def generic_plan(database: Database, sql: str, types: list[str], settings: str = "") -> Node:
    values = f"({', '.join('NULL' for _ in types)})" if types else ""
    explain = f"EXPLAIN (VERBOSE, FORMAT JSON) EXECUTE shipped{values}"
    plan: Node = database.json(f"{settings} {prepare(sql, types)} {explain}")[0]["Plan"]
    return plan


def walk(node: Node, share: float = 1) -> Iterator[tuple[Node, float]]:
    """Yields each node, and how many times it runs to its end: less than once under a limit, and more in a loop."""
    yield node, share
    children = node.get("Plans", [])
    for child in children:
        rows, role = max(child["Plan Rows"], 1), child["Parent Relationship"]
        if role in ("InitPlan", "SubPlan"):
            # Only EXISTS needs no columns, and it stops at the first row.
            part = 1 / rows if child["Plan Width"] == 0 else 1
            if role == "SubPlan" and f"hashed {child['Subplan Name']})" not in json.dumps(node):
                part *= max(share * node["Plan Rows"], 1)
        elif node["Node Type"] == "Limit":
            part = share * min(node["Plan Rows"] / rows, 1)
        elif node["Node Type"] == "Nested Loop" and role == "Inner":
            outer = next(each for each in children if each["Parent Relationship"] == "Outer")
            part = max(share * outer["Plan Rows"], 1)
            if node["Join Type"] in ("Semi", "Anti") and "Join Filter" not in node:
                part /= rows
        elif node["Node Type"] in ("Materialize", "Hash"):
            part = 1
        elif node["Node Type"] in ("Sort", "Aggregate", "SetOp") and node["Startup Cost"] >= child["Total Cost"]:
            part = max(share, 1)
        else:
            part = share
        yield from walk(child, part)


def table(node: Node) -> str:
    return f"{node.get('Schema')}.{node.get('Relation Name')}"


def reads(plan: Node, sizes: dict[str, float]) -> Iterator[tuple[Node, float]]:
    """Yields each scan of a table, and an estimate of the rows that it reads."""
    for node, share in walk(plan):
        if table(node) not in sizes or not node["Node Type"].endswith("Scan"):
            continue
        # A limit does not end a search for rows that are not there, and a bitmap is always built in full.
        if ("Filter" in node and "Index Cond" not in node) or node["Node Type"] == "Bitmap Heap Scan":
            share = max(share, 1)
        if node["Node Type"] == "Seq Scan":
            yield node, share * sizes[table(node)]
        else:
            # The plan counts the rows that pass the filter. Only the cost shows the others.
            bitmaps = [each for each in node.get("Plans", []) if each["Parent Relationship"] == "Outer"]
            cost = node["Total Cost"] - node["Startup Cost"] + sum(each["Total Cost"] for each in bitmaps)
            yield node, share * max(node["Plan Rows"], cost / RANDOM_PAGE_COST)


def describe(node: Node) -> str:
    index = f" using {node['Index Name']}" if "Index Name" in node else ""
    conditions = [f", {key}: {node[key]}" for key in ("Index Cond", "Recheck Cond", "Filter") if key in node]
    return f"{node['Node Type']}{index} on {table(node)}{''.join(conditions)}"


class History:
    """A history file, loaded at two sizes."""

    def __init__(self, file: Path, tool: str, server: Database, rows: int) -> None:
        example, use = header(file)
        command = [tool, "design", str(BLUEPRINTS / example), "--format", "sql"]
        done = subprocess.run(command, text=True, capture_output=True, check=False)
        start = rf"^-- {re.escape(use)}, from the blueprint {example.parts[0]}\..*?^SET search_path TO ([^;]*);"
        for store in re.split(r"^(?=-- store: )", done.stdout, flags=re.M):
            if path := re.search(start, store, re.M | re.S):
                break
        else:
            raise CheckError(f"the SQL of {example} has no use {use}\n{done.stderr}".strip())
        procedures = re.findall(rf"^-- procedure: ({re.escape(use)}\.[^\s,]+)[^\n]*\n(.*?)^\*/", store, re.M | re.S)
        self.statements = [each for name, source in procedures for each in statements(name, source)]
        if not self.statements:
            raise CheckError(f"{use} has no statements")
        self.rows = rows
        self.short, self.long = (Database(server.programs, server.socket, name, path[1]) for name in ("short", "long"))
        for database, count in ((self.short, rows // 10), (self.long, rows)):
            server.run(f"DROP DATABASE IF EXISTS {database.name}; CREATE DATABASE {database.name}")
            database.run(f"RESET search_path;\n{store}")
            database.run(f"SET history.rows = {count};\n{file.read_text()}")
            database.run("VACUUM ANALYZE")
        self.short_sizes, sizes = self.short.json(SIZES), self.long.json(SIZES)
        self.sizes = {
            name: size for name, size in sizes.items() if size >= max(LARGE_TABLE, GROWTH * self.short_sizes[name])
        }
        if max(self.sizes.values(), default=0) < rows / 2:
            raise CheckError("no table grows to about history.rows rows")

    def scans(self, sql: str, types: list[str], plan: Node, settings: str = "") -> list[str]:
        before = list(reads(generic_plan(self.short, sql, types, settings), self.short_sizes))
        batch = max((node["Plan Rows"] for node, _ in walk(plan) if node["Node Type"] == "Limit"), default=0)
        # The planner takes a variable limit for a tenth of the rows, so only a constant one is a bound.
        allowed = max(self.rows / 1000, 0 if re.search(r"LIMIT \D", sql, re.I) else GROWTH * batch)
        found, has_scan = [], False
        for node, count in reads(plan, self.sizes):
            same = [each for other, each in before if (table(other), other["Alias"]) == (table(node), node["Alias"])]
            earlier = max(same, default=0)
            is_scan = node["Node Type"] == "Seq Scan" and count >= self.sizes[table(node)]
            has_scan |= is_scan
            if is_scan or count > max(allowed, GROWTH * earlier):
                found.append(f"{describe(node)}: about {count:,.0f} rows ({earlier:,.0f} in the shorter history)")
        # The planner sorts a few batches' worth of rows, but follows an index when there are more, if it has one.
        if found and batch and not has_scan and not settings:
            if not self.scans(sql, types, generic_plan(self.long, sql, types, IN_INDEX_ORDER), IN_INDEX_ORDER):
                return []
        return found

    def problems(self) -> Iterator[str]:
        planner = Planner(self.short)
        for statement in self.statements:
            planner.learn(statement)
        functions, foreign_keys = self.short.json(FUNCTIONS), self.short.json(FOREIGN_KEYS)
        # The loop also reaches the statements that it appends.
        for statement in self.statements:
            try:
                sql, types = planner.bind(statement)
                plan = generic_plan(self.long, sql, types)
                found = [] if statement.may_scan else self.scans(sql, types, plan)
            except CheckError as error:
                yield f"{statement.procedure}: {statement.text}\n    cannot be planned: {error}"
                continue
            if found:
                yield "\n    ".join([f"{statement.procedure}: {statement.text}", *found])
            implied = []
            for name, source, names, kinds in functions:
                if re.search(rf"\b{name}\(", statement.text):
                    arguments = dict(zip(names or [f"p{n}" for n in range(len(kinds))], kinds, strict=False))
                    for each in statements(f"function {name}", source):
                        implied.append(Statement(each.procedure, each.text, each.may_scan, arguments))
            deleted = {table(node) for node, _ in walk(plan) if node.get("Operation") == "Delete"}
            for parent, lookup in foreign_keys:
                if parent in deleted:
                    name = f"{statement.procedure}, in the foreign key check of a deletion from {parent}"
                    implied.append(Statement(name, f"{lookup} LIMIT 1", False))
            if not statement.may_scan:
                self.statements += [each for each in implied if each not in self.statements]


def header(file: Path) -> tuple[Path, str]:
    match = re.match(r"-- example: (\S+) (\S+)\n", file.read_text())
    if not match:
        sys.exit(f"plans: {file}: the first line must be '-- example: BLUEPRINT/examples/NAME.yaml USE'")
    return Path(match[1]), match[2]


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__.partition("Usage: ")[2])
    parser.add_argument("tool")
    parser.add_argument("--rows", type=int, default=1_000_000)
    parser.add_argument("--postgres", type=Path)
    parser.add_argument("files", type=Path, nargs="*")
    options = parser.parse_intermixed_args()
    if options.rows < 10 * LARGE_TABLE:
        sys.exit(f"plans: --rows must be at least {10 * LARGE_TABLE}")
    programs = options.postgres or installation()
    if not programs:
        print("plans: skipped, PostgreSQL is not installed")
        return 0
    if (programs / "bin").is_dir():
        programs /= "bin"
    if not (programs / "initdb").exists():
        sys.exit(f"plans: {programs} has no initdb")
    files = options.files or sorted(Path("Tests/Fixtures/history").glob("*.sql"))
    covered = {header(file)[0].parts[0] for file in files}
    problems = count = 0
    if not options.files:
        for name in sorted({path.parent.name for path in BLUEPRINTS.glob("*/examples")} - covered):
            print(f"{name}: has no history in Tests/Fixtures/history")
            problems += 1
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with temporary_server(programs.resolve()) as server:
        for file in files:
            try:
                history = History(file, options.tool, server, options.rows)
                found = list(history.problems())
                count += len(history.statements)
            except CheckError as error:
                found = [str(error)]
            for problem in found:
                print(f"{file}: {problem}", flush=True)
            problems += len(found)
    print(f"plans ({options.rows:,} rows): {len(files)} histories, {count} statements, {problems} problems")
    return int(bool(problems) or not files)


if __name__ == "__main__":
    sys.exit(main())
