#!/usr/bin/env python3
"""Tries the sizes of `rehearse capacity` on real servers under a memory limit. See "Sizes" in docs/accuracy.md.

Prints each trial, and a Markdown table at the end. Exits with 1 if the servers failed with recommended sizes.
"""
import argparse
import dataclasses
import json
import os
import re
import shutil
import signal
import subprocess
import sys
from pathlib import Path

from servers import own_cgroup
from trial import KEY_BYTES, Sizes, Trial, Workload

HERE = Path(__file__).resolve().parent
FILES = HERE.parent.parent / ".build" / "sizing"
MIB = 1 << 20
WORKLOADS = {
    "light": Workload(keys=600_000, value_bytes=100, writes_per_second=500),
    "heavy": Workload(keys=600_000, value_bytes=100, writes_per_second=10_000),
}
# The ratio between two neighbouring limits in the search for the failure point.
STEP = 1.08


class Study:
    """All trials of one server program under one workload."""

    def __init__(self, rehearse, program, workload):
        self.rehearse, self.program, self.workload = rehearse, program, WORKLOADS[workload]
        version = subprocess.run([program, "--version"], check=True, capture_output=True, text=True).stdout
        product, number = re.match(r"(\w+) server v=(\d+\.\d+)", version).groups()
        self.engine = f"{product.lower()}:{number}"
        self.name = f"{product} {number}, {workload}"

    def recommendation(self, *arguments):
        command = [
            self.rehearse, "capacity", HERE / "cluster.yaml", "--set", "cluster.masters=1",
            "--set", "cluster.replicas-per-master=1", "--set", f"engine={self.engine}", *arguments,
            "--replications", "2", "-o", "json"]
        answer = subprocess.run(command, capture_output=True, text=True)
        # Exit statuses 2 and 3 come with a result too.
        if answer.returncode not in (0, 2, 3):
            sys.exit(f"rehearse capacity exited with {answer.returncode}: {answer.stderr}")
        needed = {size["resource"]: int(size["needed"]) for size in json.loads(answer.stdout)["sizes"]}
        return Sizes(needed["memory.limit"], needed["maxmemory"], needed["repl-backlog-size"], needed["replica-buffer"])

    def from_defaults(self):
        """The recommendation for a user who knows only the workload."""
        workload = self.workload
        spec = {
            "keys": workload.keys, "keySize": KEY_BYTES, "writes": workload.writes_per_second, "connections": 2,
            "values": [{"type": "string", "share": "100%", "size": workload.value_bytes}]}
        demand = FILES / "demand.yaml"
        demand.write_text(
            json.dumps({"apiVersion": "rehearse/v1", "kind": "Demand", "metadata": {"name": "trial"}, "spec": spec}))
        return self.recommendation("--demand", demand)

    def from_measurement(self, port, outcome):
        """The recommendation for the running cluster, with the speeds that `--from` does not measure."""
        return self.recommendation(
            "--from", f"127.0.0.1:{port}",
            "--set", f"demand.server.snapshotRate={outcome.snapshot_rate / 1e6:.1f}MB/s",
            "--set", f"demand.server.loadRate={outcome.load_rate / 1e6:.1f}MB/s")

    def trial(self, label, sizes, inspect=None):
        outcome = Trial(self.program, self.workload, sizes).run(FILES, inspect)
        (server, step), peak = max(outcome.peaks.items(), key=lambda item: item[1])
        speed = f", snapshot at {outcome.snapshot_rate / 1e6:.0f} MB/s" if outcome.snapshot_rate else ""
        print(
            f"{self.name}, {label}: limit {sizes.limit // MIB}Mi, maxmemory {sizes.maxmemory // MIB}Mi: "
            f"{outcome.failure or 'passed'}; peak {peak // MIB}Mi ({server}, {step}){speed}", flush=True)
        return outcome

    def is_enough(self, limit, sizes):
        failure = self.trial("search", dataclasses.replace(sizes, limit=limit)).failure
        if failure and "OOM-killed" not in failure:
            sys.exit(f"{self.name}: the servers fail for another reason than the limit")
        return failure is None

    def failure_point(self, sizes, peak):
        """Returns two neighbouring limits near the peak: one that failed, and the next one, which passed."""
        limit = int(peak * STEP ** 0.5)
        first = self.is_enough(limit, sizes)
        while limit < 2 * peak:
            previous, limit = limit, int(limit / STEP if first else limit * STEP)
            if self.is_enough(limit, sizes) != first:
                return sorted((previous, limit))
        sys.exit(f"{self.name}: the servers fail even with twice their peak memory")

    def run(self):
        """Returns the cells of the table's row, and whether both recommendations passed."""
        defaults = self.from_defaults()
        # Without maxmemory, which `--from` would read and keep.
        roomy = dataclasses.replace(defaults, limit=4 * defaults.limit, maxmemory=0)
        free = self.trial("ample memory", roomy, self.from_measurement)
        if free.failure:
            sys.exit(f"{self.name}: the servers fail even with ample memory")
        steady = max(peak for (_, step), peak in free.peaks.items() if step == "steady")
        candidates = {
            "defaults": defaults, "measured": free.inspected,
            "maxmemory at 80 %": dataclasses.replace(defaults, limit=int(defaults.maxmemory / 0.8)),
            "peak + 15 %": dataclasses.replace(defaults, limit=int(steady * 1.15))}
        passed = {label: self.trial(label, sizes).failure is None for label, sizes in candidates.items()}
        failing, passing = self.failure_point(defaults, max(free.peaks.values()))
        cells = [self.name, f"{failing // MIB} / {passing // MIB}"] + [
            f"{sizes.limit // MIB} ({100 * (sizes.limit / failing - 1):+.0f} %)"
            + ("" if passed[label] else " **failed**") for label, sizes in candidates.items()]
        return cells, passed["defaults"] and passed["measured"]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rehearse", help="the program to ask")
    parser.add_argument("servers", nargs="+", help="redis-server or valkey-server, 7.0 or later")
    parser.add_argument("--workloads", nargs="+", choices=WORKLOADS, default=list(WORKLOADS))
    options = parser.parse_args()
    cgroup = own_cgroup()
    if not cgroup or not os.access(cgroup, os.W_OK):
        sys.exit("The sizing test needs root and cgroup v1: boot with systemd.unified_cgroup_hierarchy=0.")
    for program in (options.rehearse, *options.servers):
        if not shutil.which(program):
            sys.exit(f"{program} is not a program.")
    # Exiting this way stops the servers and removes their cgroups.
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda number, _: sys.exit(128 + number))
    FILES.mkdir(parents=True, exist_ok=True)
    results = [
        Study(options.rehearse, os.path.abspath(shutil.which(server)), workload).run()
        for server in options.servers for workload in options.workloads]
    print("\n| limits in MiB | failed / passed | defaults | measured | `maxmemory` at 80 % | peak + 15 % |")
    print("|---|---|---|---|---|---|")
    for cells, _ in results:
        print(f"| {' | '.join(cells)} |")
    return 0 if all(passed for _, passed in results) else 1


if __name__ == "__main__":
    sys.exit(main())
