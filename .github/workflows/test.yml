# Runs `make test test-integration` on every push and pull request, and `make test-all` weekly and on request.
name: test
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 240
    steps:
      - name: Install build tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends curl jq make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The API check needs its baseline commit.
      - name: Install micromamba
        env:
          VERSION: 2.9.0-0
        run: |
          curl -fsSL -o /usr/local/bin/micromamba \
            "https://github.com/mamba-org/micromamba-releases/releases/download/$VERSION/micromamba-linux-64"
          chmod +x /usr/local/bin/micromamba
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: make test-all
