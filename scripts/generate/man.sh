#!/usr/bin/env bash
# Regenerates the sections of the man pages between BEGIN and END lines from `dsdesign manual`.
#   scripts/generate/man.sh DSDESIGN           updates man/*
#   scripts/generate/man.sh DSDESIGN --check   fails if a page is stale, and lints the pages if mandoc is installed
set -euo pipefail
dsdesign=$1
mode=${2:-}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

generate() {
  awk -v tool="$dsdesign" '
    /^\.\\" END /   { skip = 0 }
    !skip           { print }
    /^\.\\" BEGIN / {
      command = tool " manual " $3
      while ((status = (command | getline line)) > 0) { print line; lines++ }
      if (close(command) != 0 || !lines) { print "dsdesign manual " $3 " failed" >"/dev/stderr"; exit 1 }
      lines = 0
      skip = 1
    }' "$1"
}

stale=0
for page in man/*.[0-9]; do
  generate "$page" >"$work/page"
  if [ "$mode" != --check ]; then
    cat "$work/page" >"$page"
  elif ! diff -u "$page" "$work/page" >"$work/diff"; then
    head -n 20 "$work/diff"
    echo "$page is stale: run 'make man'"
    stale=1
  fi
done
[ "$stale" = 0 ] || exit 1
[ "$mode" = --check ] || exit 0

if ! command -v mandoc >/dev/null; then
  echo "manual pages: up to date; mandoc -T lint skipped, mandoc is not installed"
  exit 0
fi
# The length of a source line does not affect the rendered page.
mandoc -T lint man/*.[0-9] | grep -v 'STYLE: input text line longer than 80 bytes' >"$work/lint" || true
# mandoc resolves cross-references only among installed pages, so ignore references to ours.
for page in man/*.[0-9]; do
  name=$(basename "${page%.*}")
  grep -v "referenced manual not found: Xr $name ${page##*.}\( \|$\)" "$work/lint" >"$work/rest" || true
  mv "$work/rest" "$work/lint"
done
if [ -s "$work/lint" ]; then
  cat "$work/lint"
  exit 1
fi
echo "manual pages: up to date and accepted by mandoc"
