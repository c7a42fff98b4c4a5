# Each target works on a fresh Debian with Swift, git and make, and skips work that is already done.

# One build serves every target; Package.swift has the compiler's flags. The program that is installed and packaged is
# linked from the same objects as the one that is tested.
# CONFIGURATION=debug shares the build of plain `swift build` and `swift test`. That program takes a second longer to
# start, because its argument parser validates every command first.
export CONFIGURATION ?= release
BUILT    := .build/$(CONFIGURATION)
LINKED   := .build/install$(if $(filter debug,$(CONFIGURATION)),-debug)
REHEARSE := $(LINKED)/rehearse
LIBRARY  := $(LINKED)/libSlowStorage.so

.PHONY: run build test test-slow test-all test-build quick answers soak capacity-checks servers lint python-lint workflow-lint
.PHONY: bench bench-overview bench-watch
.PHONY: install uninstall package standalone package-test kubernetes-test api-test sizing-test network-test announcement
.PHONY: dependencies test-dependencies report-dependencies venv-dependencies package-dependencies system-packages
.PHONY: lint-dependencies

## The overview of the reference deployment: six pods on two workers.
run: announcement dependencies
	@packaging/compile rehearse
	$(BUILT)/rehearse models/two-nodes-six-pods

## The program as it is installed. It needs only glibc, and runs without Swift or GSL.
build: announcement dependencies
	@packaging/compile rehearse SlowStorage
	@if [ $(LINKED)/rehearse -nt $(BUILT)/rehearse ] && [ $(LINKED)/rehearse -nt packaging/link ]; then \
		touch $(LINKED)/rehearse; else packaging/link $(BUILT) $(LINKED)/rehearse; fi
	@install -m 644 $(BUILT)/libSlowStorage.so $(LIBRARY)

announcement:
	@command -v swift >/dev/null || { echo "install Swift 6.2 or later: https://www.swift.org/install/linux/" >&2; exit 1; }
	@[ -e $(BUILT)/rehearse ] || \
	echo "The first build downloads swift-argument-parser, and takes about 10 minutes on two cores."

## Installs into, or uninstalls from, $(DESTDIR)$(PREFIX).
PREFIX := /usr/local
PLACE := $(DESTDIR)$(PREFIX)
install: $(REHEARSE) $(LIBRARY)
	@if mkdir -p "$(PLACE)" 2>/dev/null && [ -w "$(PLACE)" ]; then as_root=; else as_root=sudo; fi; \
	$$as_root packaging/tree $(REHEARSE) $(LIBRARY) "$(PLACE)"
	@[ -n "$(DESTDIR)" ] || $(MAKE) --no-print-directory report-dependencies || echo "without gnuplot, reports have no charts"

# Built only if it is missing or older than a source file, so `sudo make install` after `make build` needs no compiler.
$(LINKED)/rehearse $(LIBRARY) &: Package.swift $(shell find Sources -type f)
	$(MAKE) --no-print-directory build

uninstall:
	@if [ -w "$(PLACE)" ]; then as_root=; else as_root=sudo; fi; $$as_root packaging/remove "$(PLACE)"

STANDALONE := .build/standalone/rehearse

## Builds a .deb, a tarball and a wheel in .build/packages. The program is statically linked, and runs on any Linux.
package: standalone package-dependencies
	packaging/packages $(STANDALONE) $(LIBRARY) .build/packages

standalone: build
	packaging/link --static-glibc $(BUILT) $(STANDALONE)

## Installs each package on a clean Debian, runs a forecast there, and removes the package. Needs root.
package-test: package
	packaging/test .build/packages

## Applies the advice on a temporary Kubernetes cluster, and checks the promised results. Needs root and micromamba.
## REHEARSE=PATH tests that program instead of building one, and CASES="hook meet" runs only these cases.
## A case that has passed with the same program and test files is skipped, unless AGAIN=1.
kubernetes-test: $(if $(filter file,$(origin REHEARSE)),build)
	REHEARSE="$(REHEARSE)" Tests/System/Kubernetes/run.sh

## Tests `apply` with a real API server, kubectl and Helm on loopback. Needs micromamba. CASES selects cases.
api-test: build test-dependencies
	Tests/System/Kubernetes/api/run.sh $(REHEARSE) $(CASES)

# Package.swift makes the modules testable already. SwiftPM would compile them all again to do so.
test_options_release := -c release --disable-testable-imports

## The fast tests, which need no server and no browser. ONLY=PATTERN selects tests.
test quick: dependencies
	swift test $(test_options_$(CONFIGURATION)) $(if $(ONLY),--filter '$(ONLY)')

## The suites that `swift test` skips, or all tests. Each suite gets a process of its own.
test-slow test-all: test-build test-dependencies
	.ci/test $(@:test-%=%) '$(ONLY)'

# The check makes it an error to import a module that the target does not declare. It changes no compiler flag.
test-build: dependencies
	swift build -c $(CONFIGURATION) --build-tests --explicit-target-dependency-import-check error

## Regenerates the pinned output in Tests/CommandTests/Answers, and docs/schemas. `git diff` shows the changes.
answers: test-build
	REHEARSE_PIN_ANSWERS=1 .ci/test all 'PinnedAnswerTests|SchemaFileTests|SettingListTests'

## Simulates with one seed after another, until one fails or you press Ctrl-C.
soak: dependencies
	CHECK_EXCLUSIVITY=1 swift build -c release --product rehearse --scratch-path .build/soak
	.ci/soak

# The first are committed in reports/. The others are written to .build/reports.
SHIPPED_REPORTS := overview what-if failover capacity live
OTHER_REPORTS   := advice availability placement timeout restart maintenance storage slow-storage

## Writes the pages of reports/ and their index. An existing result is rendered without simulating it again.
## REPORTS="advice timeout" or REPORTS=all adds other reports. REHEARSE=PATH uses that program instead of building one.
reports: reports/README.md $(addsuffix -report,$(REPORTS:all=$(OTHER_REPORTS)))

.PHONY: reports report-tools $(SHIPPED_REPORTS:%=%-report) $(OTHER_REPORTS:%=%-report)
$(SHIPPED_REPORTS:%=%-report): %-report: reports/%.html
$(OTHER_REPORTS:%=%-report): %-report: .build/reports/%.html
report-tools: $(if $(filter file,$(origin REHEARSE)),build) report-dependencies

# The command for each report.
# An overview keeps the runs to replay only if it writes a page.
asks_overview     = models/two-nodes-six-pods --slo 99.95% --report $(RESULTS)/overview.html --quiet
asks_what-if     := what-if models/two-nodes-six-pods workers=3 storage=local --quiet
asks_failover    := run models/two-nodes-six-pods --scenario delete-pod --sensitivity --quiet
asks_advice      := advise models/two-nodes-six-pods --quiet
asks_availability := availability models/two-nodes-six-pods --slo 99.95% --quiet
asks_placement   := place models/two-nodes-six-pods
asks_timeout     := tradeoff models/two-nodes-six-pods --quiet
asks_restart     := restart models/two-nodes-six-pods --runs 1000 --quiet
asks_maintenance := maintenance models/two-nodes-six-pods --quiet
storage_statistics := --statistic probabilities.promoted --statistic 'outage.anySlot p50' \
                      --statistic 'writesLost mean' --runs 300 --quiet
asks_storage     := sweep models/two-nodes-six-pods --scenario nfs-stall --vary scenario.servers=all,one \
                    --vary environment.load=0,60 --vary scenario.for=2s,5s,7s,10s,30s,60s $(storage_statistics)
asks_slow-storage := sweep models/two-nodes-six-pods --scenario nfs-slow --vary scenario.servers=all,one \
                    --vary scenario.by=10ms,100ms,300ms,1s,3s,10s --set environment.load=60 $(storage_statistics)
asks_capacity    := capacity models/two-nodes-six-pods

RESULTS := .build/results
INDEXED := $(patsubst %,reports/%.json,$(filter-out live,$(SHIPPED_REPORTS)))
REPORT_RESULTS := $(INDEXED) $(OTHER_REPORTS:%=.build/reports/%.json)
$(REPORT_RESULTS): %.json:
	$(MAKE) --no-print-directory report-tools
	mkdir -p $(RESULTS) $(@D)
	@# A missed expectation (2) and an undecided one (3) are valid results too.
	$(REHEARSE) $(asks_$(*F)) -o json > $(RESULTS)/$(@F) || case $$? in 2|3) ;; *) exit 1 ;; esac
	mv $(RESULTS)/$(@F) $@

$(REPORT_RESULTS:.json=.html): %.html: %.json
	$(MAKE) --no-print-directory report-tools
	$(REHEARSE) report $< -o $@

# Replays every committed recording. Writes one result for each set of trials, and one page for all.
LIVE := $(RESULTS)/live
reports/live.html:
	$(MAKE) --no-print-directory report-tools
	.ci/replay-trials $(REHEARSE) $(LIVE)
	$(REHEARSE) report $(LIVE)/*.json -o reports/live.md
	$(REHEARSE) report $(LIVE)/*.json -o $@

# The last line of the index counts the verdicts of live.md.
reports/README.md: $(SHIPPED_REPORTS:%=reports/%.html)
	$(MAKE) --no-print-directory report-tools
	$(REHEARSE) report --index $(INDEXED) -o $@
	@printf '| [Does the simulation match recordings of real clusters?](live.html) | %s of %s sets of trials on real servers agree with the simulation. | [in Markdown](live.md) |\n' \
		"$$(grep -c '^\*\*.*Compared with.*: agrees' reports/live.md)" "$$(grep -c '^\*\*.*Compared with' reports/live.md)" >> $@

## Draws the README's pictures with Chromium. PICTURES=capacity selects some. REHEARSE=PATH works as for the reports.
.PHONY: pictures
pictures: reports/overview.html report-tools
	@command -v chromium >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=chromium
	.ci/pictures $(REHEARSE) $(PICTURES)

## Benchmarks the event kernel against Cimba and SimPy, the cluster model, and the overview.
bench: bench-overview bench-watch venv-dependencies
	$(BUILT)/rehearse-bench

## Times the overview of 6 to 300 pods, `availability`, `diff` and a design. AGAINST names another build to compare
## with. CHART adds a Helm chart, and CASE selects the cases with that word in their name.
bench-overview: build
	@packaging/compile rehearse-bench
	$(BUILT)/rehearse-bench --overview $(REHEARSE) $(AGAINST:%=--against %) $(CHART:%=--chart %) $(CASE:%=--case %)

## Measures the CPU and memory of `watch` with 60 idle servers. Takes five minutes.
bench-watch: build
	@command -v redis-server >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=redis-server
	@packaging/compile rehearse-bench
	$(BUILT)/rehearse-bench --watch $(REHEARSE)

## Scores the growth forecast on made-up histories. SERIES=FOLDER adds CSV files whose rows have a day and its peak.
.PHONY: backtest
backtest: dependencies
	REHEARSE_SLOW_TESTS=1 BACKTEST_REPORT="$(CURDIR)/.build/backtest.md" BACKTEST_SERIES="$(SERIES)" \
		swift test $(test_options_$(CONFIGURATION)) --filter BacktestTests
	@cat .build/backtest.md

## Validates the sizing formulas against the local redis-server (five minutes), and the memory formulas against each
## server in SERVERS (one minute). SERVERS defaults to the servers that `make servers` has downloaded.
SERVERS ?= $(wildcard .build/servers/redis-*/bin/redis-server .build/servers/valkey-*/bin/valkey-server)
capacity-checks: dependencies
	@packaging/compile measure-capacity SlowStorage
	mkdir -p $(RESULTS)
	$(BUILT)/measure-capacity redis-server $(SERVERS) >$(RESULTS)/MeasuredOn.swift
	mv $(RESULTS)/MeasuredOn.swift Sources/Analysis/Capacity/Checks/MeasuredOn.swift

## Checks the forecasts of `capacity` on this machine's redis-server and on SERVERS from 7.0 on. Needs root and cgroup v1.
## REHEARSE=PATH tests that program instead of building one, and WORKLOADS=streams runs only that one.
## WORKLOADS=clusters runs those that need neither cgroups nor an idle machine (four minutes per server).
sizing-test: $(if $(filter file,$(origin REHEARSE)),build) package-dependencies
	@command -v redis-server >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=redis-server
	@command -v tc >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=iproute2
	python3 -B Tests/System/Sizing/run.py "$(REHEARSE)" redis-server $(filter-out .build/servers/redis-server=6.%,$(SERVERS)) \
		$(if $(WORKLOADS),--workloads $(WORKLOADS))

## Saves the forecasts of 12 network faults, tries each 8 times on SERVERS or else redis-server, and compares them.
## Needs root, and takes about 8 minutes per server. Trials are kept in .build/network; delete it to start over.
## REHEARSE=PATH tests that program instead of building one.
network-test: $(if $(filter file,$(origin REHEARSE)),build) package-dependencies
	@for need in redis-server:redis-server ip:iproute2 nft:nftables; do \
		command -v $${need%:*} >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=$${need#*:} || exit 1; \
	done
	nice -n -10 python3 -B Tests/System/Network/trials.py "$(REHEARSE)" .build/network $(or $(SERVERS),redis-server)
	python3 -B Tests/System/Network/check.py .build/network --rehearse "$(REHEARSE)"

## Causes 13 incidents on each of SERVERS or else redis-server, and checks what `replay` makes of their logs. Needs root,
## ip and nft, and takes two minutes per server. Logs are kept in .build/logs. REHEARSE=PATH tests that program.
.PHONY: logs-test
logs-test: $(if $(filter file,$(origin REHEARSE)),build) package-dependencies
	nice -n -10 python3 -B Tests/System/Logs/incidents.py .build/logs 1 $(or $(SERVERS),$$(command -v redis-server))
	python3 -B Tests/System/Logs/check.py "$(REHEARSE)" .build/logs

## Downloads other server versions from conda-forge. Needs micromamba.
servers:
	for server in redis-server=6.2 redis-server=7.2 redis-server=7.4 redis-server=8.6 redis-server=8.8 \
		valkey-server=9.0 valkey-server=9.1; do \
		micromamba create --yes --quiet --prefix .build/servers/$$server --channel conda-forge $$server || exit 1; \
	done

lint: python-lint workflow-lint lint-dependencies
	swift format lint --strict --recursive Package.swift Sources Tests
	shellcheck .ci/run .ci/test .ci/pictures Tests/AccountingTests/trial.sh Sources/Domain/Runbook/Scripts/*.sh
	shellcheck packaging/compile packaging/link
	shellcheck packaging/tree packaging/remove packaging/packages packaging/test packaging/test-tutorial
	shellcheck --external-sources Tests/System/Kubernetes/*.sh Tests/System/Kubernetes/*/*.sh

## Lints Python files, and Python in here-documents. Installs ruff from PyPI into .build if it is missing.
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

## Lints GitHub's workflows. Installs actionlint into .build if it is missing, which needs micromamba.
ACTIONLINT := $(or $(shell command -v actionlint),.build/actionlint/bin/actionlint)
workflow-lint: $(ACTIONLINT) lint-dependencies
	$(ACTIONLINT) .github/workflows/*.yaml

.build/actionlint/bin/actionlint:
	@command -v micromamba >/dev/null || { echo "install actionlint or micromamba, to check the workflows" >&2; exit 1; }
	micromamba create --yes --quiet --prefix "$(CURDIR)/.build/actionlint" --channel conda-forge actionlint=1.7

dependencies:
	@pkg-config --exists gsl openssl yaml-0.1 libevent_openssl 2>/dev/null || \
	$(MAKE) --no-print-directory system-packages PACKAGES="libgsl-dev libssl-dev libyaml-dev libevent-dev pkg-config"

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

system-packages:
	@command -v apt-get >/dev/null || { echo "install $(PACKAGES) with your package manager" >&2; exit 1; }
	@if [ "$$(id -u)" = 0 ]; then as_root=; else as_root=sudo; fi; \
	echo "Installing with $${as_root:+sudo }apt-get: $(PACKAGES)"; \
	log=$$($$as_root apt-get update -qq 2>&1 && \
		$$as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $(PACKAGES) 2>&1) || \
	{ printf '%s\n' "$$log" >&2; exit 1; }
