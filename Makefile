# Each target works on a fresh Debian with Swift, git and make, and skips work that is already done.
# `make help` lists the targets, from the comments that begin with ## below and in the included files.

# One build serves every target; Package.swift has the compiler's flags. The program that is installed and packaged is
# linked from the same objects as the one that is tested.
# CONFIGURATION=debug shares the build of plain `swift build` and `swift test`. That program takes a second longer to
# start, because its argument parser validates every command first.
export CONFIGURATION ?= release
BUILT    := .build/$(CONFIGURATION)
LINKED   := .build/install$(if $(filter debug,$(CONFIGURATION)),-debug)
REHEARSE := $(LINKED)/rehearse
LIBRARY  := $(LINKED)/libSlowStorage.so
RESULTS  := .build/results
# A prerequisite that builds the program, unless REHEARSE=PATH names another one.
PROGRAM  := $(if $(filter file,$(origin REHEARSE)),build)

##@ Build and install
.PHONY: run build announcement install uninstall package standalone package-test help

## run: Build, and show the overview of an example cluster. This is the default.
run: announcement dependencies
	@packaging/compile rehearse
	$(BUILT)/rehearse models/two-nodes-six-pods

## build: Build .build/install/rehearse, which runs without Swift or GSL.
build: announcement dependencies
	@packaging/compile rehearse SlowStorage
	@if [ $(LINKED)/rehearse -nt $(BUILT)/rehearse ] && [ $(LINKED)/rehearse -nt packaging/link ]; then \
		touch $(LINKED)/rehearse; else packaging/link $(BUILT) $(LINKED)/rehearse; fi
	@# SwiftPM's own library would need Swift's runtime in every server that preloads it.
	@clang -shared -o $(LIBRARY) $(BUILT)/SlowStorage.build/*.o -ldl -lm -pthread

announcement:
	@command -v swift >/dev/null || { echo "install Swift 6.2 or later: https://www.swift.org/install/linux/" >&2; exit 1; }
	@[ -e $(BUILT)/rehearse ] || \
	echo "The first build downloads swift-argument-parser, and takes about 10 minutes on two cores."

## install: Install under /usr/local, or under PREFIX and DESTDIR.
PREFIX := /usr/local
PLACE := $(DESTDIR)$(PREFIX)
install: $(REHEARSE) $(LIBRARY)
	@if mkdir -p "$(PLACE)" 2>/dev/null && [ -w "$(PLACE)" ]; then as_root=; else as_root=sudo; fi; \
	$$as_root packaging/tree $(REHEARSE) $(LIBRARY) "$(PLACE)"
	@[ -n "$(DESTDIR)" ] || $(MAKE) --no-print-directory report-dependencies || echo "without gnuplot, reports have no charts"

# Built only if it is missing or older than a source file, so `sudo make install` after `make build` needs no compiler.
$(LINKED)/rehearse $(LIBRARY) &: Package.swift $(shell find Sources -type f)
	$(MAKE) --no-print-directory build

## uninstall: Remove the installed files.
uninstall:
	@if [ -w "$(PLACE)" ]; then as_root=; else as_root=sudo; fi; $$as_root packaging/remove "$(PLACE)"

STANDALONE := .build/standalone/rehearse

## package: Build a .deb, a tarball and a wheel in .build/packages.
# Their program is statically linked, and runs on any Linux.
package: standalone package-dependencies
	packaging/packages $(STANDALONE) $(LIBRARY) .build/packages

standalone: build
	packaging/link --static-glibc $(BUILT) $(STANDALONE)

## package-test: Install, try and remove each package on a clean Debian. Needs root.
package-test: package
	packaging/test .build/packages

## help: Show this list.
help:
	@echo 'Usage: make [TARGET] [VARIABLE=VALUE...]'
	@awk -F ': ' '/^##@ / { print "\n" substr($$0, 5) } \
		/^## / { printf "  %-17s%s\n", substr($$1, 4), substr($$0, length($$1) + 3) }' $(MAKEFILE_LIST)

##@ Swift tests (ONLY=PATTERN selects tests)
.PHONY: test quick test-slow test-all test-build answers soak

# Package.swift makes the modules testable already. SwiftPM would compile them all again to do so.
test_options_release := --disable-testable-imports

## test: Run the fast tests, which need no server and no browser.
test quick: dependencies
	@.ci/fast-tests $(test_options_$(CONFIGURATION)) $(if $(ONLY),--filter '$(ONLY)')

## test-slow: Run the slow suites, each in a process of its own.
## test-all: Run the fast and the slow suites.
test-slow test-all: test-build test-dependencies
	.ci/test $(@:test-%=%) '$(ONLY)'

# The check makes it an error to import a module that the target does not declare. It changes no compiler flag.
test-build: dependencies
	REHEARSE_SLOW_TESTS=1 packaging/swiftpm build --build-tests --explicit-target-dependency-import-check error

## answers: Regenerate the pinned answers, the output in the manual, and the schemas.
answers: test-build
	REHEARSE_PIN_ANSWERS=1 .ci/test all 'PinnedAnswerTests|SchemaFileTests|SettingListTests'

## soak: Simulate with one seed after another, until one fails or you press Ctrl-C.
soak: dependencies
	CHECK_EXCLUSIVITY=1 swift build -c release --product rehearse --scratch-path .build/soak
	.ci/soak

##@ Lint
.PHONY: lint python-lint workflow-lint

## lint: Check Swift, shell, Python and GitHub's workflows.
lint: python-lint workflow-lint lint-dependencies
	swift format lint --strict --recursive Package.swift Sources Tests
	shellcheck .ci/run .ci/test .ci/fast-tests .ci/pictures Tests/Input/AccountingTests/trial.sh Sources/Domain/Runbook/Scripts/*.sh
	shellcheck packaging/compile packaging/link packaging/swiftpm
	shellcheck packaging/tree packaging/remove packaging/packages packaging/test packaging/test-tutorial
	shellcheck --external-sources Tests/System/Kubernetes/*.sh Tests/System/Kubernetes/*/*.sh

# Lints Python files, and Python in here-documents. Installs ruff from PyPI into .build if it is missing.
RUFF := $(or $(shell command -v ruff),.build/ruff/bin/ruff)
python-lint: $(RUFF)
	$(RUFF) check --quiet Sources Tests packaging .ci/warnings
	for script in $$(grep -rlE "python3 - .*<<'END'" .ci Tests packaging); do \
		sed -n "/python3 - .*<<'END'/,/^END$$/{//!p}" $$script | \
		$(RUFF) check --quiet --ignore E401,I --stdin-filename $$script.py || exit 1; \
	done

.build/ruff/bin/ruff:
	$(MAKE) --no-print-directory venv-dependencies
	python3 -m venv .build/ruff
	.build/ruff/bin/pip install --quiet --disable-pip-version-check 'ruff==0.17.*'

# Lints GitHub's workflows. Installs actionlint into .build if it is missing, which needs micromamba.
ACTIONLINT := $(or $(shell command -v actionlint),.build/actionlint/bin/actionlint)
workflow-lint: $(ACTIONLINT) lint-dependencies
	$(ACTIONLINT) .github/workflows/*.yaml

.build/actionlint/bin/actionlint:
	@command -v micromamba >/dev/null || { echo "install actionlint or micromamba, to check the workflows" >&2; exit 1; }
	micromamba create --yes --quiet --prefix "$(CURDIR)/.build/actionlint" --channel conda-forge actionlint=1.7

##@ Benchmarks
.PHONY: bench bench-overview bench-watch bench-questions backtest

## bench: Run the next two, and time the event kernel and the cluster model.
# The kernel is compared with Cimba and SimPy.
bench: bench-overview bench-watch venv-dependencies
	$(BUILT)/rehearse-bench

## bench-overview: Time commands on 6 to 300 pods. AGAINST=PATH compares with another build.
# CHART adds a Helm chart, and CASE selects the cases with that word in their name.
bench-overview: build
	@packaging/compile rehearse-bench
	$(BUILT)/rehearse-bench --overview $(REHEARSE) $(AGAINST:%=--against %) $(CHART:%=--chart %) $(CASE:%=--case %)

## bench-watch: Measure the CPU and memory of `watch` with 60 idle servers (five minutes).
bench-watch: build
	@command -v redis-server >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=redis-server
	@packaging/compile rehearse-bench
	$(BUILT)/rehearse-bench --watch $(REHEARSE)

## bench-questions: Time each main question on drawn clusters of 6 to 200 pods. SEED draws others.
# AGAINST and CASE are as for bench-overview.
bench-questions: build
	@packaging/compile rehearse-bench
	$(BUILT)/rehearse-bench --questions $(REHEARSE) $(AGAINST:%=--against %) $(SEED:%=--seed %) $(CASE:%=--case %)

## backtest: Score the growth forecast on made-up histories.
# SERIES=FOLDER adds CSV files whose rows have a day and its peak.
backtest: dependencies
	REHEARSE_SLOW_TESTS=1 BACKTEST_REPORT="$(CURDIR)/.build/backtest.md" BACKTEST_SERIES="$(SERIES)" \
		packaging/swiftpm test $(test_options_$(CONFIGURATION)) --filter BacktestTests
	@cat .build/backtest.md

include Tests/System/trials.mk .ci/reports.mk

# The targets below install missing Debian packages for the others.
.PHONY: dependencies test-dependencies lint-dependencies report-dependencies venv-dependencies package-dependencies
.PHONY: system-packages

dependencies:
	@pkg-config --exists gsl openssl yaml-0.1 libevent_openssl zlib 2>/dev/null || \
	$(MAKE) --no-print-directory system-packages PACKAGES="libgsl-dev libssl-dev libyaml-dev libevent-dev zlib1g-dev pkg-config"

# If one of these programs is missing, its tests are skipped with a message.
test-dependencies:
	@for need in redis-server:redis-server kubectl:kubernetes-client gnuplot:gnuplot-nox chromium:chromium mandoc:mandoc \
		promtool:prometheus tmux:tmux groff:groff-base curl:curl openssl:openssl ip:iproute2 nft:nftables xz:xz-utils; do \
		command -v $${need%:*} >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=$${need#*:} || \
		echo "tests that need $${need%:*} are skipped" >&2; \
	done
	@/usr/bin/python3 -c 'import jsonschema' 2>/dev/null || \
	$(MAKE) --no-print-directory system-packages PACKAGES=python3-jsonschema || \
	echo "tests that need python3-jsonschema are skipped" >&2

lint-dependencies:
	@command -v shellcheck >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=shellcheck

report-dependencies:
	@command -v gnuplot >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=gnuplot-nox

venv-dependencies:
	@python3 -c 'import ensurepip, venv' 2>/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES="python3 python3-venv"

package-dependencies:
	@command -v python3 >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=python3

# The lock lets targets that run at the same time take turns.
system-packages:
	@command -v apt-get >/dev/null || { echo "install $(PACKAGES) with your package manager" >&2; exit 1; }
	@if [ "$$(id -u)" = 0 ]; then as_root=; else as_root=sudo; fi; \
	echo "Installing with $${as_root:+sudo }apt-get: $(PACKAGES)"; exec 9<Makefile; flock 9; \
	log=$$($$as_root apt-get update -qq 2>&1 && \
		$$as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $(PACKAGES) 2>&1) || \
	{ printf '%s\n' "$$log" >&2; exit 1; }
