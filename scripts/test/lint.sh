#!/usr/bin/env bash
# Lints the Python files, shell scripts and GitHub workflows. Skips a linter that is not installed.
set -euo pipefail
cd "$(dirname "$0")/../.."
source scripts/test/test-tools.sh

installed() {
  for tool; do
    command -v "$tool" >/dev/null || { echo "lint: skipped, $tool is not installed"; return 1; }
  done
}

if installed ruff mypy; then
  ruff check --quiet --no-cache
  # mypy checks the same files as ruff (see ruff.toml), except for tests.
  typed=()
  while read -r file; do
    case ${file#"$(pwd -P)"/} in
    Tests/* | tests/* | */tests/* | test_*.py | */test_*.py) ;;
    *.py) typed+=("$file") ;;
    esac
  done < <(ruff check --quiet --show-files)
  [ ${#typed[@]} = 0 ] || mypy "${typed[@]}"
fi
if installed shellcheck; then shellcheck --external-sources .ci/run {ci,lab,scripts/*}/*.sh; fi
if installed actionlint; then actionlint .github/workflows/*.yml; fi
