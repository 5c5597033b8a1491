#!/bin/sh
# Checks determinism: each algorithm's trace must have the same digest in both builds, and in two runs
# of the release build.
#   scripts/check/check-digests.sh DEBUG-SEEDS RELEASE-SEEDS
set -eu
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
"$1" --digests >"$scratch/first"
for build in "$1" "$2" "$2"; do
  "$build" --digests >"$scratch/other"
  diff "$scratch/first" "$scratch/other" || {
    echo "check-digests: the digests from $build differ from those from $1" >&2
    exit 1
  }
done
echo "check-digests: $(wc -l <"$scratch/first") digests match in $1 and $2"
