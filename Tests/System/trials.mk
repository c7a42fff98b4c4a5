# A part of the Makefile. Paths are relative to the top of the repository.

##@ Tests on real servers (REHEARSE=PATH makes a NAME-test use that program instead of building one)
.PHONY: kubernetes-test api-test rendering-test capacity-checks sizing-test peak-test network-test trials trials-test
.PHONY: decision-test servers

## kubernetes-test: Follow the advice on a temporary Kubernetes. Needs root and micromamba.
# CASES="hook meet" runs only these cases. A case that has passed with the same program and test files is skipped,
# unless AGAIN=1.
kubernetes-test: $(PROGRAM)
	REHEARSE="$(REHEARSE)" Tests/System/Kubernetes/run.sh

## api-test: Test `apply` with a real API server, kubectl and Helm. Needs micromamba.
# CASES selects cases.
api-test: $(PROGRAM) test-dependencies
	Tests/System/Kubernetes/api/run.sh $(REHEARSE) $(CASES)

## rendering-test: Compare the verdicts for 40 charts and kustomizations with their real installs. Needs micromamba.
# SEEDS="100 101 102" draws others.
rendering-test: $(PROGRAM) test-dependencies
	SCRIPT=rendering.py Tests/System/Kubernetes/api/run.sh $(REHEARSE) $(SEEDS)

## capacity-checks: Measure the errors of the sizing formulas, and update MeasuredOn.swift.
# It uses the local redis-server (five minutes), and for memory each server in SERVERS (one minute).
# SERVERS defaults to the servers that `make servers` has downloaded.
SERVERS ?= $(wildcard .build/servers/redis-*/bin/redis-server .build/servers/valkey-*/bin/valkey-server)
capacity-checks: dependencies
	@packaging/compile measure-capacity SlowStorage
	mkdir -p $(RESULTS)
	$(BUILT)/measure-capacity redis-server $(SERVERS) >$(RESULTS)/MeasuredOn.swift
	mv $(RESULTS)/MeasuredOn.swift Sources/Analysis/Capacity/Checks/MeasuredOn.swift

## sizing-test: Check the forecasts of `capacity`. Needs root and cgroup v1.
# It uses the local redis-server, and SERVERS from 7.0 on. WORKLOADS=streams runs only that workload.
# WORKLOADS=clusters runs those that need neither cgroups nor an idle machine (four minutes per server).
sizing-test: $(PROGRAM) package-dependencies
	@command -v redis-server >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=redis-server
	@command -v tc >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=iproute2
	python3 -B Tests/System/Sizing/run.py "$(REHEARSE)" redis-server $(filter-out .build/servers/redis-server=6.%,$(SERVERS)) \
		$(if $(WORKLOADS),--workloads $(WORKLOADS))

## peak-test: Run drawn workloads under the advised memory limit. Needs root and cgroup v1.
# SEEDS=1-20 takes ten minutes. It uses the local redis-server, and SERVERS from 7.0 on.
peak-test: $(PROGRAM) package-dependencies
	@command -v redis-server >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=redis-server
	@command -v ip >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=iproute2
	python3 -B Tests/System/Sizing/peaks.py "$(REHEARSE)" redis-server $(filter-out .build/servers/redis-server=6.%,$(SERVERS)) \
		$(if $(SEEDS),--seeds $(SEEDS))

## network-test: Check the forecasts of 12 network faults. Needs root.
# It saves the forecasts first, and tries each fault 8 times on SERVERS or else redis-server (8 minutes per server).
# Trials are kept in .build/network; delete it to start over.
network-test: $(PROGRAM) package-dependencies
	@for need in redis-server:redis-server ip:iproute2 nft:nftables; do \
		command -v $${need%:*} >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=$${need#*:} || exit 1; \
	done
	nice -n -10 python3 -B Tests/System/Network/trials.py "$(REHEARSE)" .build/network $(or $(SERVERS),redis-server)
	python3 -B Tests/System/Network/check.py .build/network --rehearse "$(REHEARSE)"

## trials: Score forecasts of random faults on real clusters. Needs root and micromamba.
# ON is servers, kubernetes, storage, causes, logs or repairs, and SEEDS is a list such as 1-12,40.
# Tests/System/Trials/README.md has the other variables.
# Finished trials are kept in TRIALS, so the same command resumes.
TRIALS := .build/trials
trials: $(PROGRAM) package-dependencies
	@for need in ip:iproute2 nft:nftables $(if $(filter-out servers logs,$(ON)),curl:curl jq:jq openssl:openssl); do \
		command -v $${need%:*} >/dev/null || $(MAKE) --no-print-directory system-packages PACKAGES=$${need#*:} || exit 1; \
	done
	@exec python3 -B Tests/System/Trials/main.py "$(REHEARSE)" "$(TRIALS)" $(ON:%=--on %) $(if $(SEEDS),--seeds "$(SEEDS)") \
		$(RATE:%=--rate %) $(JOBS:%=--jobs %) $(LARGE_JOBS:%=--large-jobs %) $(if $(KINDS),--kinds $(KINDS)) \
		$(if $(SERVER),--server "$(SERVER)") $(if $(BASELINE),--baseline "$(BASELINE)") \
		$(if $(DRILL),--drill "$(DRILL)") $(if $(filter-out 0,$(REFORECAST)),--reforecast) \
		$(if $(filter-out 0,$(REPLAY)),--replay)

## trials-test: Forecast a few saved trials again, and test the scoring. Needs no server.
trials-test: $(PROGRAM) package-dependencies
	REHEARSE="$(abspath $(REHEARSE))" PYTHONPATH=Tests/System/Trials python3 -B -m unittest discover Tests/System/Trials/tests

## decision-test: Check the laws of decisions on drawn clusters. SEEDS=100-159 chooses them. Needs no server.
decision-test: $(PROGRAM) package-dependencies
	python3 -B Tests/System/Decisions/laws.py "$(abspath $(REHEARSE))" $(or $(SEEDS),1-6)
	@# This cluster survives the loss of a zone only with both another shard and other roles.
	python3 -B Tests/System/Decisions/laws.py "$(abspath $(REHEARSE))" 253-253
	@# With local volumes, this one does not recover from a worker upgrade, so the plan needs block volumes.
	python3 -B Tests/System/Decisions/laws.py "$(abspath $(REHEARSE))" 704-704

## servers: Download other versions of Redis and Valkey. Needs micromamba.
servers:
	for server in redis-server=6.2 redis-server=7.2 redis-server=7.4 redis-server=8.6 redis-server=8.8 \
		valkey-server=9.0 valkey-server=9.1; do \
		micromamba create --yes --quiet --prefix .build/servers/$$server --channel conda-forge $$server || exit 1; \
	done
