#!/bin/sh
# Benchmarks the simulator's event loop against a C++ loop over std::priority_queue.
#   scripts/bench/event-loop.sh RELEASE-SEEDS
set -eu
here=$(dirname "$0")
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
"${CXX:-c++}" -O2 -std=c++17 -o "$scratch/event_queue" "$here/event_queue.cpp"
"$scratch/event_queue"
"$1" --speed
"$scratch/event_queue"
