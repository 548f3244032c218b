# Two commands do everything on a fresh Debian machine with Swift: `make demo` and `make test`.
# `make help` lists the rest.

SHELL       := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help

# Tests read what programs say, whatever language their user has. LANGUAGE would win over LC_ALL.
export LC_ALL := C.UTF-8
unexport LANGUAGE

PREFIX ?= /usr/local
DESTDIR ?=
SEEDS  ?= 10000
FIRST  ?= 1
SEED   ?=
SUITE  :=
MINIO  ?= $(shell command -v minio)
LAB    := Tests/Lab/lab
SOURCES := Package.swift Sources Tests
PROGRAM := .build/release/matriarch

# The Swift runtime goes into the binary, so that it runs where no Swift is installed. The rest makes
# it smaller and quicker to start, and keeps this folder's name out of it.
RELEASE := -c release --static-swift-stdlib --disable-local-rpath -debug-info-format none \
    -Xlinker --no-export-dynamic
# One build for all tests, the lab and the demo. Whole modules take a third less of the processor than
# file by file, when all of them are new. SwiftPM finds tests by the index, which can do without Foundation.
TESTS := --scratch-path .build/tests -Xswiftc -whole-module-optimization -Xswiftc -num-threads \
    -Xswiftc 2 -Xswiftc -gline-tables-only -Xswiftc -index-ignore-system-modules
# Tests reach internal declarations, which the program is built without: a folder of its own.
RELEASE_TESTS := -c release -Xswiftc -enable-testing --scratch-path .build/release-tests
# Tests that compute occupy the threads that async code shares. They run in a process of their own, because the
# logins and requests of other tests would time out behind them.
COMPUTING := ^(Cluster|Execution|Fuzz|Import|LibCrypto|LibYAML|Manifest|Planning|Rendering|Reporting|Simulation)Tests\.
COMPUTING := $(COMPUTING)|\.(Architecture|Limit|SuperuserRule)Tests/|^SSHConfigurationTests\.(KnownHosts|SSHCertificate)Tests/
LAB_TESTS := MATRIARCH_PROGRAM='$(CURDIR)/.build/tests/debug/matriarch' \
    scripts/with-lab scripts/run-tests $(TESTS) --skip-build --filter

.PHONY: help
help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  %-12s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: deps
deps: ## Install the system libraries that are missing (apt; says what to do elsewhere)
	@scripts/deps

.PHONY: test-deps
test-deps: ## The same, and the programs that the unit tests run against
	@scripts/deps --tests

.PHONY: build
build: deps ## Build the program: .build/release/matriarch
	swift build $(RELEASE) --product matriarch

.PHONY: test
test: ## Everything that decides: one build, all tests, and the main job on local servers
	@TEST_BUILD='$(TESTS)' COMPUTING='$(COMPUTING)' scripts/test

.PHONY: test-optimised
test-optimised: test-deps ## Tests without a lab again, with more seeds, as the program is shipped
	swift build $(RELEASE_TESTS) --build-tests
	scripts/run-tests $(RELEASE_TESTS) --skip-build --filter '$(COMPUTING)'
	scripts/run-tests $(RELEASE_TESTS) --skip-build --skip '$(COMPUTING)' --skip LabTests
	MATRIARCH='$(CURDIR)/.build/release-tests/release/matriarch' Tests/Staged/run all -q

.PHONY: check
check: lint unit ## The quick loop while you write: formatting, and the tests in debug

.PHONY: drills
drills: ## All long tests, continuing the last run on this commit (hours; PARTS='BackupTests mutate' runs only these)
	@MINIO='$(MINIO)' scripts/drills $(PARTS)

.PHONY: lint
lint: test-deps ## Lint the formatting of Swift, and new shell and Python files
	swift format lint --strict --recursive --parallel $(SOURCES)
	scripts/lint-scripts

# Warnings are errors by Package.swift.
.PHONY: unit
unit: test-deps ## Unit, golden and simulation tests in debug
	scripts/test-scripts
	scripts/run-tests --filter '$(COMPUTING)'
	scripts/run-tests --skip-build --skip '$(COMPUTING)' --skip LabTests

# The build of `make test`.
.PHONY: test-build
test-build: test-deps
	swift build $(TESTS) --build-tests
	$(LAB) deps

.PHONY: lab-test
lab-test: test-build ## Tests against the real lab, which it starts and stops (SUITE=BackupTests runs one suite)
	$(LAB_TESTS) 'LabTests.$(SUITE)'

.PHONY: minio-test
minio-test: test-build ## The backup drills on MinIO, with TLS and Object Lock (MINIO=/path/to/minio)
	MATRIARCH_LAB_MINIO='$(or $(MINIO),$(error minio is not installed; set MINIO to its path))' \
	    $(LAB_TESTS) 'LabTests.(Backup|EveryFeature)Tests'

.PHONY: faults
faults: test-build ## Every fault on the lab, and the table of what became of each (70 minutes)
	MATRIARCH_FAULTS=all $(LAB_TESTS) 'LabTests.(FaultTests|SecretsNowhereTests)'

.PHONY: lab-up
lab-up: ## Start the three-server lab (SHAPE=one: the single server)
	$(LAB) deps
	$(LAB) engine start
	$(LAB) build
	$(LAB) up $(or $(SHAPE),three)

.PHONY: lab-down
lab-down: ## Remove the lab's servers and stop its engine if we started it
	$(LAB) down
	$(LAB) engine stop

.PHONY: lab-status
lab-status: ## Show the lab's servers and clusters
	$(LAB) status

.PHONY: demo
demo: deps ## The main job on three local servers, which stay to play with
	$(LAB) deps
	swift build $(TESTS) --product matriarch
	scripts/with-lab --leave scripts/demo
	@scripts/play

.PHONY: bench
bench: build ## Benchmarks on the lab, side by side with other tools
	$(LAB) deps
	scripts/with-lab Tests/Bench/run

# One seed is one story: the same in every process.
.PHONY: simulate
simulate: deps ## Play simulated clusters: SEEDS=10000 FIRST=1, or one with its story: SEED=123
	swift build $(RELEASE_TESTS) --product simulate
	.build/release-tests/release/simulate $(if $(SEED),--seed $(SEED),--seeds $(SEEDS) --first $(FIRST)) \
	    $(if $(DAYS),--days $(DAYS))

.PHONY: mutate
mutate: test-deps ## Take each guard away and show what sees it: a seed or a unit test (an hour)
	scripts/mutate

.PHONY: fuzz
fuzz: deps ## Coverage-guided fuzzing: TARGET=manifest TIME=600 (seconds; all targets by default)
	scripts/fuzz $(or $(TARGET),all) $(or $(TIME),60)

.PHONY: fuzz-short
fuzz-short: deps ## The same 5,000 changes of the kept inputs for each parser, every time
	scripts/fuzz --same all

.PHONY: format
format: ## Format the sources in place
	swift format --in-place --recursive --parallel $(SOURCES)

.PHONY: install
install: build ## Install the program, its manual, completions, systemd units, schemas and examples under PREFIX
	swift build $(RELEASE) --product generate-manual
	install -D -s -m 0755 $(PROGRAM) $(DESTDIR)$(PREFIX)/bin/matriarch
	install -d $(DESTDIR)$(PREFIX)/share/bash-completion/completions \
	    $(DESTDIR)$(PREFIX)/share/zsh/site-functions \
	    $(DESTDIR)$(PREFIX)/share/fish/vendor_completions.d \
	    $(DESTDIR)$(PREFIX)/share/man/man1
	install -D -m 0644 -t $(DESTDIR)$(PREFIX)/lib/systemd/system examples/renewal/matriarch-renew@.*
	install -D -m 0644 -t $(DESTDIR)$(PREFIX)/lib/systemd/user examples/renewal/matriarch-renew@.*
	scripts/install-docs $(DESTDIR)$(PREFIX)/share/doc/matriarch
	scripts/manual $(PROGRAM) $(DESTDIR)$(PREFIX)/share/man/man1
	$(PROGRAM) completions bash \
	    > $(DESTDIR)$(PREFIX)/share/bash-completion/completions/matriarch
	$(PROGRAM) completions zsh > $(DESTDIR)$(PREFIX)/share/zsh/site-functions/_matriarch
	$(PROGRAM) completions fish \
	    > $(DESTDIR)$(PREFIX)/share/fish/vendor_completions.d/matriarch.fish

.PHONY: package
package: ## Build the packages that people install: .build/packages
	@scripts/deps --packages
	packaging/build

.PHONY: package-test
package-test: package ## Install each package into bare Debian 12 and 13, and use it on the lab
	$(LAB) deps
	scripts/with-lab packaging/test

.PHONY: clean
clean: ## Remove what was built
	rm -rf .build .build-fuzz
