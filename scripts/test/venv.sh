#!/usr/bin/env bash
# Installs Python packages into a virtual environment under .build, and prints its bin directory.
#   scripts/test/venv.sh PACKAGE...
set -euo pipefail
venv=$(cd "$(dirname "$0")/../.." && pwd)/.build/venv
[ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
"$venv/bin/pip" install --quiet --disable-pip-version-check "$@" >&2
echo "$venv/bin"
