#!/usr/bin/env bash
# Runs the tests in a debug build under a sanitizer. On Linux, AddressSanitizer also reports leaks.
#   scripts/test/sanitize.sh address|thread [SWIFT-TEST-OPTION...]
set -euo pipefail
swift=${SWIFT:-swift}
sanitizer=$1
shift
scratch=.build/$sanitizer
flags=(--scratch-path "$scratch" "--sanitize=$sanitizer" -Xswiftc -gline-tables-only)

# The build runs instrumented tools, whose leaks are not under test.
ASAN_OPTIONS=detect_leaks=0 "$swift" build --build-tests "${flags[@]}"
if [ "$(uname)" = Linux ]; then
  # Instrumented stack frames are several times larger, and some tests nest input to the limit.
  ulimit -s 131072
  # The command exits while its analysis is alive, and LeakSanitizer misreads parts of that as leaked.
  # %b is the name of the executable, so the test process still detects leaks.
  # Not recording allocation stacks makes each command a third faster.
  echo detect_leaks=0 malloc_context_size=0 >"$scratch/dsdesign.options"
  export ASAN_OPTIONS="detect_leaks=1:include_if_exists=\"$PWD/$scratch/%b.options\""
  export LSAN_OPTIONS="suppressions=\"$PWD/scripts/test/leak-suppressions.txt\":print_suppressions=0"
  if [ "$sanitizer" = thread ]; then
    clang -shared -fPIC scripts/test/tsan-mutex.c -o "$scratch/tsan-mutex.so"
    export LD_PRELOAD=$PWD/$scratch/tsan-mutex.so
  fi
fi
"$swift" test --skip-build --disable-xctest "${flags[@]}" "$@"
