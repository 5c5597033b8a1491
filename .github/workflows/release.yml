# Builds and checks the packages for Linux and macOS, on x86-64 and arm64.
# For a tag, it attaches them to a draft release.
name: release
on:
  push:
    tags: ["*"]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  packages:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: ubuntu-24.04, container: "swift:6.3"}
          - {runner: ubuntu-24.04-arm, container: "swift:6.3"}
          - {runner: macos-26}
          - {runner: macos-26-intel}
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    steps:
      - if: runner.os == 'Linux'
        run: |
          apt-get update -qq
          apt-get install -y -qq make pkg-config lintian python3-venv
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - run: make dist
      - run: scripts/release/check-dist.sh .build/dist
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          path: .build/dist
          include-hidden-files: true
  draft:
    if: github.ref_type == 'tag'
    needs: packages
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: dist
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" dist/* --draft --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
