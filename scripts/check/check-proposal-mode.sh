#!/usr/bin/env bash
# Fails if the analysis or the result tests whether a design is a proposal. A proposal is judged as the spec that the
# designer wrote, so only the code that presents the designer's choices may know about it.
set -euo pipefail
cd "$(dirname "$0")/../.."

builder=Sources/result/ReportBuilder
presenting=(
  "$builder/Proposal/" "$builder/Target/"
  # A review records each choice as a decision, with its conditions and questions.
  "$builder"/Review/{DecisionRecords,DesignDecisions,Numbering,QuestionsSection,ReviewBuilder,ReviewBuilder+Records,SummarySection}.swift
  # These only carry the flag to the renderers.
  Sources/result/ReportModel/{ReportResult,ReportedComparison}.swift
)
if grep -rnE '\b(is|needs)Proposal\b|\bis(Unbuilt|VendorFree)\b|\bProposal(Presenter|Summary)\b' Sources/analysis Sources/result |
  grep -vF "$(printf '%s\n' "${presenting[@]}")"; then
  echo "check-proposal-mode: derive this from the spec, or move it to $builder/Proposal" >&2
  exit 1
fi
