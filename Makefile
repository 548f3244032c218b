# `make demo` and `make test` work on any Debian machine with Swift (.swift-version or later). `make help` lists the
# other targets, and Tests/README.md describes the tiers of tests.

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
SKIP   :=
MINUTES ?= 30
IMAGES := $(or $(MATRIARCH_LAB_IMAGES),published)
MINIO  ?= $(shell command -v minio)
LAB    := Tests/Lab/lab
PROGRAM := .build/release/matriarch

# The Swift runtime goes into the binary, so that it runs where no Swift is installed. The rest makes
# it smaller and quicker to start, and keeps this folder's name out of it.
RELEASE := -c release --static-swift-stdlib --disable-local-rpath -debug-info-format none \
    -Xlinker --no-export-dynamic
# Huge pages and a larger malloc cache save the optimizer about a tenth of its time.
FAST_MALLOC := GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=1000:glibc.malloc.top_pad=67108864
# The demo, the tests and a plain `swift build` share one debug build. Optimized tests reach internal declarations,
# which the released program is built without, so they have a directory of their own.
OPTIMIZED := $(file < scripts/optimized-build.txt)
# TEST_BUILD=optimized runs the lab's tests with the optimized build.
BUILD_OPTIONS := $(if $(filter optimized,$(TEST_BUILD)),$(OPTIMIZED))
LAB_TESTS := scripts/with-lab scripts/run-tests $(BUILD_OPTIONS) --skip-build --filter

.PHONY: help
help: ## List the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  %-15s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

# An older compiler gets one line of explanation before anything is installed or built. The other targets that need
# Swift get this check from `deps` or `test-deps`.
.PHONY: swift-version
swift-version:
	@scripts/deps --swift
demo test integration release-test drills test-optimised test-build format package: swift-version

.PHONY: deps
deps: ## Install the system libraries that are missing (apt; says what to do elsewhere)
	@scripts/deps

.PHONY: test-deps
test-deps: ## The same, and the programs that the unit tests run against
	@scripts/deps --tests

.PHONY: build
build: deps ## Build the program: .build/release/matriarch
	@echo 'The compiler prints nothing while it optimizes Core, which takes over ten minutes on a slow machine.'
	$(FAST_MALLOC) scripts/swiftpm build $(RELEASE) --product matriarch

.PHONY: test
test: ## Linters, unit tests, scenarios, a short simulation and SSH tests; needs no docker or privileges
	@scripts/test unit

.PHONY: integration
integration: ## Script tests, some staged cases, the manual's samples, and the main job on the lab; needs root
	@scripts/test integration

.PHONY: release-test
release-test: ## The selection of long tests for a release, in an optimized build (PARTS=… repeats some)
	@scripts/drills --release $(PARTS)

.PHONY: drills
drills: ## The other long tests for MINUTES=30, the longest without a pass first (or PARTS='BackupTests mutate')
	@scripts/drills --minutes '$(MINUTES)' $(PARTS)

.PHONY: test-optimised
test-optimised: ## The unit tests with all seeds, and the staged cases, in an optimized build
	@scripts/test optimized

.PHONY: lint
lint: test-deps ## Lint the formatting of Swift, and new shell and Python files
	scripts/each-swift-file swift format lint --strict --parallel
	scripts/lint-scripts

.PHONY: test-build
test-build:
	@$(LAB) check
	@scripts/deps --tests
	$(LAB) deps
	scripts/swiftpm build $(BUILD_OPTIONS) --build-tests

.PHONY: lab-test
lab-test: test-build ## Tests on the lab, which it starts and stops (SUITE=BackupTests, or SUITE=BackupTests/comesBack)
	$(LAB_TESTS) 'LabTests.$(SUITE)' $(if $(SKIP),--skip '$(SKIP)')

.PHONY: man-test
man-test: test-deps ## Check that `apropos` can index every man page
	scripts/swiftpm build $(BUILD_OPTIONS) --product matriarch
	scripts/swiftpm build $(BUILD_OPTIONS) --product generate-manual
	mkdir -p .build/man
	scripts/manual "$$(scripts/swiftpm build $(BUILD_OPTIONS) --show-bin-path)/matriarch" .build/man
	lexgrog .build/man/*.1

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

.PHONY: lab-empty
lab-empty: ## Remove all clusters from the lab, and keep the three servers with their images
	MATRIARCH_LAB_KEEP=1 scripts/with-lab true

.PHONY: lab-down
lab-down: ## Remove the lab's servers and stop its engine if we started it
	$(LAB) down
	$(LAB) engine stop

.PHONY: lab-status
lab-status: ## Show the lab's servers and clusters
	$(LAB) status

.PHONY: demo
demo: ## The main job on three local servers; without privileges, plans for a recorded cluster
	@scripts/demo

# Unlike the demo, this fails if the lab cannot run. IMAGES can also be the address of a mirror.
.PHONY: check-images
check-images: deps ## The main job with Supabase, the firewall, verify and image build, on the published images (or IMAGES=look-alikes)
	@$(LAB) check
	$(LAB) deps
	scripts/swiftpm build --product matriarch
	MATRIARCH_LAB_IMAGES='$(filter-out look-alikes,$(IMAGES))' scripts/with-lab scripts/demo-lab --extended

.PHONY: bench
bench: build ## Benchmarks on the lab, side by side with other tools
	$(LAB) deps
	scripts/with-lab Tests/Bench/run

# One seed is one story: the same in every process.
.PHONY: simulate
simulate: deps ## Play simulated clusters: SEEDS=10000 FIRST=1, or one with its story: SEED=123
	scripts/swiftpm build $(OPTIMIZED) --product simulate
	.build/release-tests/release/simulate $(if $(SEED),--seed $(SEED),--seeds $(SEEDS) --first $(FIRST)) \
	    $(if $(DAYS),--days $(DAYS))

# Each commit meets seeds that nobody has tuned it to, and a failure can still be repeated.
.PHONY: simulate-commit
simulate-commit: deps ## Play 2,000 seeds, from a first seed that the commit determines
	@commit=$$(git rev-parse HEAD); first=$$((16#$${commit:0:8})); \
	    echo "Playing 2000 seeds from $$first, for the commit $${commit:0:8}"; \
	    $(MAKE) --no-print-directory simulate SEED= SEEDS=2000 FIRST=$$first

.PHONY: mutate
mutate: test-deps ## Take each guard away and show what sees it: a seed or a unit test
	scripts/mutate

.PHONY: fuzz
fuzz: deps ## Coverage-guided fuzzing: TARGET=manifest TIME=600 (seconds; all targets by default)
	scripts/fuzz $(or $(TARGET),all) $(or $(TIME),60)

.PHONY: fuzz-short
fuzz-short: deps ## The same 5,000 changes of the kept inputs for each parser, every time
	scripts/fuzz --same all

.PHONY: format
format: ## Format the sources in place
	scripts/each-swift-file swift format --in-place --parallel

.PHONY: install
install: build ## Install the program, its manual, completions, systemd units, schemas and examples under PREFIX
	scripts/swiftpm build $(RELEASE) --product generate-manual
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
package-test: package ## Install each package into bare Debian 12 and 13, and use it on the lab (DEBIAN=trixie: only one)
	$(LAB) deps
	scripts/with-lab packaging/test $(DEBIAN)

.PHONY: clean
clean: ## Remove what was built
	rm -rf .build .build-fuzz
