#!/usr/bin/env python3
"""Compares the forecasts of `rehearse capacity` with real servers. See "Data and load" in memory.md.

Prints each trial, and Markdown tables at the end. Exits with 1 if a forecast misses its goal.
"""
import argparse
import contextlib
import json
import math
import os
import shutil
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import failover
import hit_rate
import latency
import matrix
import throughput
from failure_points import BUFFER, MIB, breaking_rate, fatal_limit, prepare_for_memory_trials
from servers import own_cgroup, server_name
from shard import Shard, Workload

HERE = Path(__file__).resolve().parent
FILES = HERE.parents[2] / ".build" / "sizing"
WORKLOADS = {
    "small": Workload(keys=1_750_000, value_bytes=500, writes_per_second=3000, has_aof=True),
    "large": Workload(keys=340_000, value_bytes=3000, writes_per_second=800),
}
HEADERS = {
    "sizes": "| server, values | writes/s: in sync / aborted | forecast | MiB: OOM-killed | advised |",
    "latency": "| server | p99 in ms at 2x: measured | forecast | at 4x: measured | forecast |",
    "throughput": throughput.HEADER,
    "failover": failover.HEADER,
}


class Study:
    """The trials of one server program on a single shard. They need an idle host."""

    def __init__(self, rehearse: str, program: str):
        self.rehearse, self.program = rehearse, program
        self.name = server_name(program)
        self.is_safe = True

    def forecast(self, shard: Shard, label: str, *arguments: str) -> Any:
        """Returns the result of `capacity --from`, and saves it."""
        command = [
            self.rehearse, "capacity", str(HERE / "cluster.yaml"), "--set", "cluster.masters=1",
            "--set", "cluster.replicas-per-master=1", "--from", f"127.0.0.1:{shard.master.port}", *arguments,
            "--runs", "2", "-o", "json"]
        answer = subprocess.run(command, capture_output=True, text=True)
        # Exit statuses 2 and 3 come with a result too.
        if answer.returncode not in (0, 2, 3):
            sys.exit(f"rehearse capacity exited with {answer.returncode}: {answer.stderr}")
        (FILES / f"{self.name} {label}.json".replace(" ", "-")).write_text(answer.stdout)
        return json.loads(answer.stdout)

    def sizes(self, workload: Workload) -> str:
        print(f"{self.name}, {workload}", flush=True)
        with contextlib.ExitStack() as cleanup:
            shard = Shard(cleanup, self.program, FILES, workload, BUFFER)
            with shard.writing(workload.writes_per_second):
                result = self.forecast(shard, f"{workload.value_bytes} rate")
            # The buffer's use is proportional to the write rate.
            buffer = next(limit for limit in result["limits"] if limit["name"] == "resync.buffer")
            forecast = result["demand"]["writesPerSecond"] * buffer["capacity"] / buffer["use"]
            print(f"  forecast: {forecast:.0f} writes/s", flush=True)
            low, high = breaking_rate(shard, forecast)

            prepare_for_memory_trials(shard)
            with shard.writing(workload.writes_per_second):
                result = self.forecast(shard, f"{workload.value_bytes} memory")
            advised = next(size["needed"] for size in result["sizes"] if size["resource"] == "memory.limit")
            print(f"  advised: {advised // MIB:.0f} MiB", flush=True)
            fatal = fatal_limit(shard, advised)
        error = forecast / math.sqrt(low * high) - 1
        self.is_safe &= error <= 0.1 and advised > fatal
        return (
            f"| {self.name}, {workload.value_bytes:,} B | {low:,.0f} / {high:,.0f} | "
            f"{forecast:,.0f} ({100 * error:+.0f} %) | {fatal // MIB:,.0f} | "
            f"{advised // MIB:,.0f} ({100 * (advised / fatal - 1):+.0f} %) |")

    def latency(self) -> str:
        cells = [self.name]
        with contextlib.ExitStack() as cleanup, ThreadPoolExecutor() as pool:
            shard = Shard(cleanup, self.program, FILES, Workload(1000, 100, 0), BUFFER)
            latency.add_sets(shard.master)
            requests = latency.GETS_PER_SECOND + latency.SLOW_CALLS_PER_SECOND
            client = pool.submit(latency.p99_seconds, shard.master.port, 1, 12)
            asked = {
                factor: pool.submit(
                    self.forecast, shard, f"latency {factor}", "--watch", "10s",
                    "--set", f"demand.reads={factor * requests}") for factor in (2, 4)}
            client.result()
            forecasts = {
                factor: 1000 * result.result()["answers"][0]["quantiles"]["p99"]["seconds"]
                for factor, result in asked.items()}
            for factor, forecast in forecasts.items():
                measured = 1000 * latency.p99_seconds(shard.master.port, factor, 20)
                self.is_safe &= measured <= 1.5 * forecast
                cells += [f"{measured:.0f}", f"{forecast:.0f}"]
        return f"| {' | '.join(cells)} |"

    def throughput(self) -> str:
        rows = []
        for name in throughput.SETUPS:
            print(f"{self.name}, {name}", flush=True)
            figures = throughput.trial(name, self.program, self.rehearse, FILES, self.forecast)
            self.is_safe &= figures[1] <= 1.3 * figures[0] and figures[3] <= 1.3 * figures[2]
            rows.append(f"| {self.name}, {name} | {' | '.join(f'{figure:,.0f}' for figure in figures)} |")
        return "\n".join(rows)

    def failover(self) -> str:
        saved = FILES / f"{self.name} failover.json".replace(" ", "-")
        figures = failover.trial(self.program, self.rehearse, FILES, saved)
        measured_p99, forecast_p99 = figures[2]
        self.is_safe &= measured_p99 <= 1.5 * forecast_p99
        return f"| {self.name} | {' | '.join(f'{measured:.3g} / {forecast:.3g}' for measured, forecast in figures)} |"


def run_studies(rehearse: str, programs: list[str], names: list[str]) -> bool:
    """Returns whether all forecasts are on the safe side."""
    studies = [Study(rehearse, program) for program in programs]
    tables = {name: [header, "|---|---|---|---|---|"] for name, header in HEADERS.items()}
    for study in studies:
        for name in names:
            row = study.sizes(WORKLOADS[name]) if name in WORKLOADS else getattr(study, name)()
            print(row, flush=True)
            tables["sizes" if name in WORKLOADS else name].append(row)
    for lines in tables.values():
        print("", *lines, sep="\n")
    return all(study.is_safe for study in studies)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rehearse", help="the program to ask")
    parser.add_argument("servers", nargs="+", help="redis-server or valkey-server, 7.0 or later")
    shard_names = [*WORKLOADS, "latency", "throughput", "failover"]
    names = [*shard_names, *matrix.NAMES, "clusters", "hit-rate"]
    parser.add_argument(
        "--workloads", nargs="+", choices=names, default=names, help="'clusters' selects all trials with six servers")
    parser.add_argument("--jobs", type=int, default=6, help="how many clusters run at a time")
    options = parser.parse_args()
    on_shard = [name for name in shard_names if name in options.workloads]
    on_cluster = [name for name in matrix.NAMES if name in options.workloads or "clusters" in options.workloads]
    if (on_shard or on_cluster) and os.geteuid() != 0:
        sys.exit("The sizing test needs root.")
    cgroup = own_cgroup()
    if on_shard and not (cgroup and os.access(cgroup, os.W_OK)):
        sys.exit("Only the workloads 'clusters' run without cgroup v1: boot with systemd.unified_cgroup_hierarchy=0.")
    rehearse, *programs = (
        os.path.abspath(shutil.which(program) or sys.exit(f"{program} is not a program."))
        for program in (options.rehearse, *options.servers))
    # Exiting this way stops the servers and removes their cgroups.
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda number, _: sys.exit(128 + number))
    FILES.mkdir(parents=True, exist_ok=True)
    passed = matrix.run(rehearse, programs, on_cluster, FILES, options.jobs)
    if "hit-rate" in options.workloads:
        for program in programs:
            passed &= hit_rate.run(rehearse, program)
    if on_shard:
        passed &= run_studies(rehearse, programs, on_shard)
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
