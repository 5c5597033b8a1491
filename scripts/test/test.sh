#!/usr/bin/env bash
# Builds dsdesign and runs its tests and checks. The Makefile sets SWIFT, DEBUG_FLAGS and LEAN_FLAGS.
#   scripts/test/test.sh unit          the linters and the Swift tests, on the debug build (make test)
#   scripts/test/test.sh integration   the browser, the databases, the seeds and the fuzzer (make test-integration)
#   scripts/test/test.sh full          an optimized build, with all seeds and specs (make test-optimized)
set -euo pipefail
cd "$(dirname "$0")/../.."
source scripts/test/test-tools.sh
source scripts/test/stages.sh
swift=${SWIFT:-swift}
read -ra debug_flags <<<"${DEBUG_FLAGS:-}"

case ${1:-} in
unit | integration)
  flags=(-c debug ${debug_flags[@]+"${debug_flags[@]}"})
  bin=.build/debug
  specs=(templates/systems/order-platform.yaml)
  ;;
full)
  export FULL_TESTS=1
  read -ra lean_flags <<<"${LEAN_FLAGS:--Xswiftc -gnone}"
  flags=(-c release --scratch-path .build/full "${lean_flags[@]}" -Xswiftc -enable-testing)
  bin=.build/full/release
  specs=(templates/systems/*.yaml)
  ;;
*)
  echo "usage: scripts/test/test.sh unit|integration|full" >&2
  exit 2
  ;;
esac
dsdesign=$bin/dsdesign
# A spec without stores, which gets advice.
proposal=Tests/Fixtures/designs/video-publishing.yaml
database_tests='^ProtocolTestingTests\.'

swift_tests() { "$swift" test --skip-build "${flags[@]}" "$@"; }

# run_lab MODULE OPTION...
run_lab() {
  [ -x /usr/bin/python3 ] || { echo "lab: skipped, /usr/bin/python3 is not installed"; return; }
  /usr/bin/python3 -m "$1" "$dsdesign" "${@:2}"
}

output_stages() {
  stage "output formats" scripts/check/check-outputs.sh "$dsdesign" "${specs[@]}"
  stage diagrams scripts/check/check-mermaid.sh "$dsdesign" "${specs[@]}" "$proposal"
}

digests() {
  "$swift" build ${debug_flags[@]+"${debug_flags[@]}"} --product seeds &&
    scripts/check/check-digests.sh .build/debug/seeds "$bin/seeds"
}

stage build "$swift" build --build-tests "${flags[@]}"
[ ${#failed[@]} = 0 ] || exit 1
case $1 in
unit)
  stage lint make -s lint
  stage "CI skip detection" scripts/test/check-stages.sh
  stage "man pages" scripts/generate/man.sh "$dsdesign" --check
  stage tests swift_tests --skip "$database_tests"
  ;;
integration)
  output_stages
  stage schema scripts/check/check_schema.py "$dsdesign"
  stage "HTML page" scripts/check/check-page.py "$dsdesign" "${specs[@]}"
  stage "HTML layout" scripts/check/check_layout.py "$dsdesign" "${specs[@]}" "$proposal"
  stage "protocol tester" swift_tests --filter "$database_tests"
  stage protocols scripts/check/check_protocols.py "$dsdesign"
  stage "blueprint scripts" scripts/check/check_blueprints.py "$dsdesign" scripts
  stage "printed blueprints" scripts/check/check_printed_sql.py "$dsdesign"
  stage "real servers" run_lab lab --short
  stage "model checker and real databases" run_lab lab.races --short
  stage "generated SQL" run_lab lab.workflows --short
  stage "blueprint SQL" run_lab lab.workflows --short --server PostgreSQL --load Tests/Fixtures/blueprints/*.yaml
  stage seeds "$bin/seeds" --quick --count 1
  stage fuzzing "$bin/fuzz" --count 500
  ;;
full)
  stage tests swift_tests
  output_stages
  stage "rules test command" "$dsdesign" rules test knowledge --alone
  stage "recorded server results" run_lab lab --recorded
  stage seeds "$bin/seeds" --quick
  stage fuzzing "$bin/fuzz" --count 5000
  stage "debug and release digests" digests
  ;;
esac
summarize
