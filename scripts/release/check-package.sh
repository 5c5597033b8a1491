#!/usr/bin/env bash
# Checks that other packages can use the library products. Builds the committed HEAD twice.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
git clone --quiet "file://$PWD" "$folder/dsdesign"
git -C "$folder/dsdesign" tag 1.0.0
mkdir -p "$folder/user/Sources/user" "$folder/user/Sources/Both"
cat >"$folder/user/Sources/Both/main.swift" <<'SWIFT'
import Algorithms
import DSDesignKit

print(try Session().analyze([SourceFile.contents(ofFile: CommandLine.arguments[1])]).report())
SWIFT
cat >"$folder/user/Package.swift" <<SWIFT
// swift-tools-version:6.1
import PackageDescription

let package = Package(
  name: "user",
  dependencies: [
    .package(url: "file://$folder/dsdesign", from: "1.0.0"),
    // Module names are global, so ours must not collide with those of common packages.
    .package(url: "https://github.com/apple/swift-algorithms", from: "1.2.1"),
  ],
  targets: [
    .executableTarget(
      name: "user", dependencies: [.product(name: "DSDesignAnalysis", package: "dsdesign")]),
    .executableTarget(
      name: "Both",
      dependencies: [
        .product(name: "DSDesignKit", package: "dsdesign"),
        .product(name: "Algorithms", package: "swift-algorithms"),
      ]),
  ])
SWIFT
cat >"$folder/user/Sources/user/main.swift" <<'SWIFT'
import Analysis
import Diagnostics
import EmbeddedFiles
import Knowledge
import SystemModel

let sources = EmbeddedFiles.below("knowledge").map { file in
  KnowledgeSource(
    path: file.path, file: SourceFile(name: file.path, text: file.text), compact: file.compact)
}
let (knowledge, problems) = KnowledgeBase.load(sources, schema: FactTypes.schema)
precondition(problems.isEmpty)
let file = SourceFile(
  name: "system.yaml",
  text: """
    dsdesign: 1
    system: {name: Bank}
    stores: {accounts: {product: postgresql}}
    data: {balance: {store: accounts, class: money}}
    operations: {pay: {reads: [balance], writes: [balance], guard: none}}
    """)
guard let description = SystemDescription.read(file).0 else { fatalError("not read") }
let analysis = Analyzer(knowledge: knowledge).analyze(description, in: file)
print(analysis.findings.map(\.rule.id).joined(separator: "\n"))
SWIFT

# expect PATTERN PACKAGE EXECUTABLE [ARGUMENT...]: the executable prints a line that matches PATTERN.
expect() {
  local output
  output=$("${SWIFT:-swift}" run --package-path "$2" -Xswiftc -gnone --disable-index-store "${@:3}" 2>"$folder/log") || {
    grep -v '^\[' "$folder/log" | head -40
    exit 1
  }
  grep -q "$1" <<<"$output" || { echo "check-package: $3 did not report $1, but printed: $output"; exit 1; }
}

expect check-then-act-unguarded "$folder/user" user
expect async-failover-loses-writes "$folder/dsdesign/Examples/ReviewSpec" review-spec \
  "$PWD/templates/systems/order-platform.yaml"
expect "use the booking blueprint" "$folder/user" Both "$PWD/knowledge/blueprints/booking/examples/clinic.yaml"
echo "check-package: other packages can use DSDesignAnalysis and DSDesignKit"
