#!/usr/bin/env bash
# Tests scripts/test/stages.sh: a stage fails if its command fails, or if it skips a check in CI.
set -euo pipefail
stages=$(dirname "$0")/stages.sh

# expect passes|fails CI FULL_TESTS COMMAND...
expect() {
  local result=fails
  if CI=$2 FULL_TESTS=$3 bash -euc 'source "$0"; stage first "$@"; stage second true; summarize' \
    "$stages" "${@:4}" >/dev/null; then
    result=passes
  fi
  [ "$result" = "$1" ] || { echo "check-stages: with CI=$2 FULL_TESTS=$3, '${*:4}' $result"; exit 1; }
}

expect passes true '' true
expect fails '' '' false
for line in 'lab: skipped what is not installed: redis' 'outputs: zsh completion skipped, zsh is not installed' \
  'check-page: 2 pages, 0 problems (without axe)' '➜ Test "a full disk" skipped.' '➜ Suite Slow skipped: "no tool"'; do
  expect fails true '' echo "$line"
  expect passes '' '' echo "$line"
done
expect passes true '' echo '✔ Test "a question is skipped" passed after 0.1 seconds.'
expect passes true '' echo '➜ Test "slow" skipped: "runs in make test-all"'
expect fails true 1 echo '➜ Test "slow" skipped: "runs in make test-all"'
echo "check-stages: passed"
