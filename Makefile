# CONTRIBUTING.md describes the main targets.

SWIFT ?= swift
EXAMPLE ?= Examples/tickets.yaml
PREFIX ?= /usr/local

DEBUG := .build/debug/dsdesign
RELEASE := .build/release/dsdesign
# Every build omits the debug information, and LLVM's check of the code that the compiler generates.
LEAN_FLAGS := -Xswiftc -gnone -Xswiftc -Xfrontend -Xswiftc -disable-llvm-verify
# These flags shorten a clean build, mainly by compiling each module in one job without optimization.
# To use a debugger or to recompile single files, set DEBUG_FLAGS=. The index store cannot be disabled
# entirely, because SwiftPM reads it to discover tests on Linux.
DEBUG_FLAGS ?= $(LEAN_FLAGS) -Xswiftc -index-ignore-system-modules -Xswiftc -no-emit-module-separately-wmo \
  -Xswiftc -whole-module-optimization -Xswiftc -disable-batch-mode -Xswiftc -num-threads -Xswiftc 2
# On Linux, link the Swift runtime statically so that the installed binary does not need a toolchain.
RELEASE_FLAGS ?= $(LEAN_FLAGS) $(if $(filter Linux,$(shell uname)),--static-swift-stdlib -Xlinker -s)
BUILD_RELEASE := $(SWIFT) build -c release $(RELEASE_FLAGS)
# The commit of the last release.
RELEASED := 39a962de
SWIFT_FILES := Sources Tests Plugins $(wildcard Examples/*/Sources Examples/*/Package.swift) Package.swift

export SWIFT DEBUG_FLAGS LEAN_FLAGS
# Package.swift lists the modules that this optimizes.
build bench-search seeds fuzzer speed: export DSDESIGN_OPTIMIZE_HOT_MODULES = 1
debug test test-integration golden api: export DSDESIGN_OPTIMIZE_HOT_MODULES = $(if $(DEBUG_FLAGS),1)

.PHONY: bench-search demo debug build test test-integration test-module test-all test-optimized \
  test-search test-mutations test-plans test-packages api dependencies \
  unit-tools integration-tools lint format golden incidents bench lab lab-sql seeds fuzz fuzzer growth \
  sanitize speed timings man screenshot install uninstall dist

# One run does not repay any optimization. A separate directory keeps the other builds valid.
demo: dependencies
	@$(SWIFT) build --scratch-path .build/demo $(DEBUG_FLAGS) --product dsdesign >&2
	@.build/demo/debug/dsdesign analyze $(EXAMPLE)

debug: dependencies
	@$(SWIFT) build $(DEBUG_FLAGS) --product dsdesign >&2

build: dependencies
	@$(BUILD_RELEASE) --product dsdesign >&2

test: unit-tools
	@scripts/test/test.sh unit

test-integration: integration-tools
	@scripts/test/test.sh integration

unit-tools integration-tools: dependencies
	@scripts/test/install-test-tools.sh $(@:-tools=)

# Builds one module and its tests, file by file: make test-module MODULE=Design FILTER=ProductChoiceTests.
test-module: dependencies
	@[ -n "$(MODULE)" ] || { echo "test-module: set MODULE to a name in tests(...) of Package.swift" >&2; exit 2; }
	DSDESIGN_TESTS=$(MODULE) DSDESIGN_OPTIMIZE_HOT_MODULES=1 \
	  $(SWIFT) test --scratch-path .build/module $(LEAN_FLAGS) $(if $(FILTER),--filter '$(FILTER)')

# Adds the slow checks. Each part also runs alone.
test-all: test test-integration test-optimized test-search test-mutations test-plans api test-packages

# Runs the tests at full size, on an optimized build.
test-optimized: unit-tools integration-tools
	scripts/test/test.sh full

# Searches the schedules of each blueprint's examples, or of some: make test-search BLUEPRINTS='booking saga'.
# For this target and the next two, POSTGRES=DIR selects the directory of PostgreSQL's programs.
WITH_POSTGRES = $(if $(POSTGRES),--postgres "$(POSTGRES)")
test-search: build
	scripts/check/check_blueprints.py $(RELEASE) search $(WITH_POSTGRES) $(BLUEPRINTS)

# Removes each safeguard from those examples.
test-mutations: build
	scripts/check/check_blueprints.py $(RELEASE) mutate $(WITH_POSTGRES) $(BLUEPRINTS)

# Checks the plans of the blueprints' statements against a million old rows.
test-plans: build
	scripts/check/check_plans.py $(RELEASE) $(WITH_POSTGRES)

# Checks the library, the packages and the integrations. Needs PyPI.
test-packages: dist
	scripts/release/check-package.sh
	scripts/release/check-dist.sh .build/dist
	"$$(scripts/test/venv.sh 'mcp>=2.4,<3')/python" scripts/check/check-mcp.py .build/dsdesign-static
	"$$(scripts/test/venv.sh pyyaml pre-commit check-jsonschema)/python" scripts/check/check-ci.py \
	  .build/dsdesign-static .build/dist/*.whl
	scripts/release/check-dist.sh --source

# Compares the public API of DSDesignKit with that of the last release.
api: dependencies
	scripts/release/check_api.py $(RELEASED) $(DEBUG_FLAGS)

# Installs the C libraries and their headers if any is missing. Debian packages the extensions of
# cmark-gfm separately, without a pkg-config file.
APT_LIBRARIES := libyaml-dev libcmark-gfm-dev libcmark-gfm-extensions-dev libpcre2-dev libmd-dev
dependencies:
	@pkg-config --exists yaml-0.1 libcmark-gfm libpcre2-8 libmd && \
	  [ -f "$$(pkg-config --variable=includedir libcmark-gfm)/cmark-gfm-core-extensions.h" ] || { \
	  if [ "$$(uname)" = Darwin ]; then brew install libyaml cmark-gfm pcre2 libmd pkgconf; \
	  elif [ "$$(id -u)" = 0 ]; then apt-get update -qq && apt-get install -y -qq $(APT_LIBRARIES); \
	  else sudo apt-get update -qq && sudo apt-get install -y -qq $(APT_LIBRARIES); fi; }

lint:
	$(SWIFT) format lint --strict --recursive --parallel $(SWIFT_FILES)
	scripts/test/lint.sh
	scripts/check/check-renderers.sh

format:
	$(SWIFT) format --in-place --recursive --parallel $(SWIFT_FILES)

# Records the expected output of the golden tests. Review the diff before you commit it.
golden: dependencies
	UPDATE_GOLDEN=1 $(SWIFT) test $(DEBUG_FLAGS) --filter '[Gg]olden|recorded|ChartTests'

# Compares findings with known incidents: make incidents CASES=DIR, given DIR/*.yaml and DIR/expected.tsv.
DSDESIGN ?= $(RELEASE)
CASES ?= Tests/Fixtures/systems
incidents: $(if $(filter $(RELEASE),$(DSDESIGN)),build)
	@[ -d "$(CASES)" ] || { echo "incidents: '$(CASES)' is not a directory (set CASES=DIR)" >&2; exit 2; }
	@scripts/bench/incidents.py "$(DSDESIGN)" "$(CASES)"

bench: build
	@scripts/bench/bench-memory.py $(RELEASE)
	@$(MAKE) --no-print-directory bench-search
	@scripts/bench/bench_scan.py $(RELEASE) "$$(scripts/test/venv.sh checkov)/checkov"
	@"$$(scripts/test/venv.sh pytm pyyaml)/python" scripts/bench/bench.py $(RELEASE)

# Compares the model checker's engine with SPIN.
bench-search: dependencies
	@$(BUILD_RELEASE) --product search-benchmark >&2
	@scripts/bench/bench_search.py $(dir $(RELEASE))search-benchmark

# Compares dsdesign's claims with the behavior of real servers (docs/contributing/lab.md).
# Uses Debian's Python libraries.
LAB ?= --write
lab: build
	@lab/install.sh
	/usr/bin/python3 -m lab $(RELEASE) $(LAB)
	/usr/bin/python3 -m lab.snippets
	$(if $(filter-out --write,$(LAB)),,/usr/bin/python3 -m lab.failover_loss $(RELEASE))
	$(if $(filter-out --write,$(LAB)),,/usr/bin/python3 -m lab.races $(RELEASE) $(LAB))
	$(if $(filter-out --write,$(LAB)),,@$(MAKE) --no-print-directory lab-sql)

# Runs the output of `design --format sql` on real servers (docs/reference/sql.md).
# Debian has no MySQL, but conda-forge does.
lab-sql: build
	@lab/install.sh
	@[ -x .build/mysql/bin/mysqld ] || ! command -v micromamba >/dev/null || \
	  micromamba create --quiet --yes --prefix "$(CURDIR)/.build/mysql" --channel conda-forge mysql-server=8
	/usr/bin/python3 -m lab.workflows $(RELEASE)
	/usr/bin/python3 -m lab.workflows $(RELEASE) --load Tests/Fixtures/designs/*.yaml Tests/Fixtures/sql/*.yaml

# Runs each algorithm under faults for thousands of seeds, and checks that every injected bug is detected.
seeds:
	$(BUILD_RELEASE) --product seeds
	.build/release/seeds

# Fuzzes every parser, starting at seed FROM: make fuzz COUNT=1000000 FROM=5000. Each quarter also runs alone.
COUNT ?= 100000
FROM ?= 1
fuzz: fuzz-1 fuzz-2 fuzz-3 fuzz-4

fuzz-%: fuzzer
	.build/release/fuzz --count $$(($(COUNT) / 4)) --from $$(($(FROM) + ($* - 1) * $(COUNT) / 4))

fuzzer: dependencies
	$(BUILD_RELEASE) --product fuzz

# Checks that doubling the input at most triples the analysis time, for each shape of spec.
growth: build
	@scripts/bench/growth.py $(RELEASE)

# Runs the tests under a sanitizer: make sanitize SANITIZER=thread TEST_OPTIONS='--filter ParallelTests'.
SANITIZER ?= address
sanitize: dependencies
	scripts/test/sanitize.sh $(SANITIZER) $(TEST_OPTIONS)

# Compares the simulator's event loop with a C++ equivalent.
speed:
	$(BUILD_RELEASE) --product seeds
	@scripts/bench/event-loop.sh .build/release/seeds

# Regenerates the generated sections of the man pages.
man: debug
	scripts/generate/man.sh $(DEBUG)

# Records the CPU times that `explain` shows. Run it on an idle machine.
TIMED := lamport-clock hybrid-clock vector-clock dotted-version-vector pn-counter lww-register lww-map \
  grow-only-set or-set fugue-sequence missed-heartbeats phi-accrual
timings: build
	$(RELEASE) bench $(TIMED) --only operations --save templates/bench/timings.json >/dev/null

# Regenerates the manual's picture of the HTML report.
screenshot: debug
	bash -c 'source scripts/test/test-tools.sh && scripts/generate/screenshot.py $(DEBUG)'

install: build
	scripts/release/install.sh $(RELEASE) "$(DESTDIR)$(PREFIX)"

uninstall:
	scripts/release/install.sh --remove "$(DESTDIR)$(PREFIX)"

# Builds a tar archive, a wheel and a Debian package in .build/dist.
dist: build
	rm -rf .build/dist
	scripts/release/link-static.sh .build/release .build/dsdesign-static
	scripts/release/dist.py .build/dsdesign-static .build/dist
