# shellcheck shell=bash
# Source this file to run checks as named stages. A failed stage does not stop the later ones.
times=()
failed=()
stage_log=$(mktemp)
trap 'rm -f "$stage_log"' EXIT

# Prints the lines of a log that report a skipped check. Scripts print "NAME: ... skipped", and
# check-page.py prints "without axe". A Swift test may be skipped only if `make test-all` runs it.
skipped_checks() {
  grep -aE '^[a-z][a-z -]*: (.*[ ;])?skipped([, ]|$)|\(without axe\)$| (Test|Suite) .* skipped(\.$|: )' "$1" |
    if [ "${FULL_TESTS:-}" = 1 ]; then cat; else grep -av 'skipped: "runs in make test-all"'; fi
}

# stage NAME COMMAND...
stage() {
  local name=$1 start=$SECONDS skipped
  shift
  echo "== $name"
  if ! (set -o pipefail && "$@" 2>&1 | tee "$stage_log"); then
    failed+=("$name")
  elif [ "${CI:-}" = true ]; then
    skipped=$(skipped_checks "$stage_log") || true
    if [ -n "$skipped" ]; then
      printf 'CI does not allow skipped checks (see CONTRIBUTING.md):\n%s\n' "$skipped"
      failed+=("$name")
    fi
  fi
  times+=("$(printf '%5d s  %s' $((SECONDS - start)) "$name")")
}

# Prints the duration of each stage, and fails if any stage failed.
summarize() {
  printf '%s\n' "${times[@]}"
  [ ${#failed[@]} = 0 ] || { printf 'failed: %s\n' "${failed[@]}"; return 1; }
}
