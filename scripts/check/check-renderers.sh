#!/usr/bin/env bash
# Fails if a renderer imports a module that decides anything. SwiftPM accepts any import that has been built.
set -euo pipefail
cd "$(dirname "$0")/../.."

renderers=(Sources/result/ReportModel)
for module in Sources/output/*; do
  # These print the state of other commands, and not a report's result.
  case ${module##*/} in CommandReports | HandbookPages) ;; *) renderers+=("$module") ;; esac
done
deciding=$(basename -a Sources/analysis/* Sources/design/* SystemGraph ProtocolTesting ReportBuilder | paste -sd '|')
if grep -rnE "^(@?[a-z_]+ )*import ([a-z]+ )?($deciding)\b" "${renderers[@]}"; then
  echo "check-renderers: these modules may see only the finished result in ReportModel" >&2
  exit 1
fi
