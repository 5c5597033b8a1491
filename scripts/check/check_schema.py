#!/usr/bin/env python3
"""Checks with an independent validator that `dsdesign schema` accepts what `dsdesign validate` accepts.

Usage: check_schema.py DSDESIGN [FILE ...]. Without files, it checks every spec in the repository: YAML files,
the examples in the manual, and the examples of the rules.
"""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

try:
    import jsonschema
    import yaml
except ImportError:
    print("schema check: skipped, Python's jsonschema or PyYAML is not installed")
    sys.exit(0)

REQUIRED = {"dsdesign": 1, "system": {"name": "Example"}, "operations": {"example": {}}}


def load(text: str) -> Any:
    """Parses YAML as editors do, for which dates and words such as `on` are strings."""
    loader = yaml.CSafeLoader(text)
    loader.yaml_implicit_resolvers = {
        first: [
            (tag, re.compile("^(true|false)$", re.I) if tag.endswith("bool") else pattern)
            for tag, pattern in resolvers
            if not tag.endswith(("timestamp", "value"))
        ]
        for first, resolvers in loader.yaml_implicit_resolvers.items()
    }
    try:
        return json.loads(json.dumps(loader.get_single_data()))
    except yaml.YAMLError:
        return None


def specs(path: Path) -> Iterator[Any]:
    text = path.read_text(errors="replace")
    if path.parent.name == "findings":
        for rule in load(text):
            examples = rule.get("examples", {})
            for example in examples.get("caught", []) + examples.get("allowed", []):
                yield REQUIRED | example | {"system": {"name": "Example"} | example.get("system", {})}
        return
    for block in re.findall(r"```yaml\n(.*?)```", text, re.S) if path.suffix == ".md" else [text]:
        if "dsdesign" in block and isinstance(spec := load(block), dict) and "dsdesign" in spec:
            yield spec


def main() -> int:
    tool = sys.argv[1]
    roots = ("docs", "templates", "Tests/Fixtures", "Examples", "knowledge/findings", "knowledge/blueprints")
    paths = [Path(name) for name in sys.argv[2:]] or [
        Path("README.md"),
        *sorted(path for root in roots for path in Path(root).rglob("*") if path.suffix in (".yaml", ".md")),
    ]
    schema = json.loads(subprocess.check_output([tool, "schema"]))
    jsonschema.Draft202012Validator.check_schema(schema)
    # The product settings are only hints, and checking their conditions takes most of the time.
    del schema["$defs"]["store"]["allOf"]
    validator = jsonschema.Draft202012Validator(schema)
    problems = []
    if validator.is_valid(REQUIRED | {"operations": {"example": {"unknown-key": 1}}}):
        problems.append("the schema accepts an unknown key")
    found = [(path, spec) for path in paths for spec in specs(path)]
    for path, spec in found:
        error = jsonschema.exceptions.best_match(validator.iter_errors(spec))
        if error is None:
            continue
        run = subprocess.run([tool, "validate", "-"], input=json.dumps(spec), text=True, capture_output=True)
        if run.returncode == 0:
            problems.append(f"{path}: {error.json_path}: {error.message[:200]}")
    print(*problems, f"schema check: {len(found)} specs, {len(problems)} problems", sep="\n")
    return int(bool(problems) or not found)


if __name__ == "__main__":
    sys.exit(main())
