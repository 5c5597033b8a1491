#!/usr/bin/env bash
# Checks that other packages can use the library. Builds the committed HEAD.
set -euo pipefail
read -ra flags <<<"${DEBUG_FLAGS:-}"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
git clone --quiet "file://$PWD" "$folder/dsdesign"
git -C "$folder/dsdesign" tag 1.0.0
mkdir -p "$folder/user/Sources/user"
cat >"$folder/user/Sources/user/main.swift" <<'SWIFT'
import Algorithms
import DSDesignKit

let spec = try SourceFile.contents(ofFile: CommandLine.arguments[1])
let result = try Session().analyze([spec], options: AnalysisOptions(today: "2030-01-01"))
for finding in result.findings {
  print(finding.fingerprint, finding.rule.severity, finding.subject.name, finding.location.start.line)
  print(result.fix(for: finding)?.applied(to: spec).name ?? finding.instead.text)
}
print(try result.report())
SWIFT
# The example has its own manifest, but shares this build.
"${SWIFT:-swift}" package --package-path "$folder/dsdesign/Examples/ReviewSpec" describe >/dev/null
cp -R "$folder/dsdesign/Examples/ReviewSpec/Sources/review-spec" "$folder/user/Sources"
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
      name: "review-spec", dependencies: [.product(name: "DSDesignKit", package: "dsdesign")]),
    .executableTarget(
      name: "user",
      dependencies: [
        .product(name: "DSDesignKit", package: "dsdesign"),
        .product(name: "Algorithms", package: "swift-algorithms"),
      ]),
  ])
SWIFT

# expect PATTERN EXECUTABLE [ARGUMENT...]: the executable prints a line that matches PATTERN.
expect() {
  local output
  output=$("${SWIFT:-swift}" run --package-path "$folder/user" ${flags[@]+"${flags[@]}"} "${@:2}" 2>"$folder/log") || {
    grep -v '^\[' "$folder/log" | head -40
    exit 1
  }
  grep -q "$1" <<<"$output" || { echo "check-package: $2 did not report $1, but printed: $output"; exit 1; }
}

expect async-failover-loses-writes review-spec "$PWD/templates/systems/order-platform.yaml"
expect "the booking blueprint" user "$PWD/knowledge/blueprints/booking/examples/clinic.yaml"
echo "check-package: other packages can use DSDesignKit"
