#!/usr/bin/env bash
# Relinks the objects of a release build into a static binary. On macOS, it needs only system libraries.
# Asking SwiftPM for a static binary would recompile everything.
#   scripts/release/link-static.sh .build/release OUTPUT [LINKER-ARGUMENT...]
set -euo pipefail
objects=@$1/dsdesign.product/Objects.LinkFileList
output=$2
shift 2
yaml=$(pkg-config --variable=libdir yaml-0.1)/libyaml.a
# SwiftPM renames the entry point after its module, so that tests can link it.
if [ "$(uname)" = Darwin ]; then
  swiftc -target "$(uname -m)-apple-macosx15.0" "$objects" "$yaml" -Xlinker -dead_strip \
    -Xlinker -alias -Xlinker _dsdesign_main -Xlinker _main "$@" -o "$output"
else
  swiftc -static-executable -use-ld=lld "$objects" "$yaml" -Xlinker --gc-sections -Xlinker -s \
    -Xlinker --defsym=main=dsdesign_main "$@" -o "$output"
fi
