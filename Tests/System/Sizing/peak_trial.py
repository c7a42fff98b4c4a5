"""Runs one workload in the namespaces that peaks.py made: without a limit, and then with the advised one."""
import contextlib
import dataclasses
import json
import re
import sys
import threading
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import network
from cluster import Cluster, Member, wait
from forecasts import Forecasts
from outcome import Outcome
from peak_workload import PeakWorkload
from servers import Cgroup, ErrorReply, Failure
from traffic import steady

MIB = 1 << 20
# Each period has one fork and one job, which begin independently within this many seconds.
LATEST_START = 4
DIRECTIVES = {
    "save": "3600 1", "rdbcompression": "no", "client-output-buffer-limit": "replica 256mb 64mb 60",
    "auto-aof-rewrite-min-size": "1gb"}


class LimitedMember(Member):
    """A server in a memory cgroup. Its files are on a disk, because files in memory would count against the limit."""
    FILES = None

    def __init__(
            self, cleanup: contextlib.ExitStack, program: str, host: str, logs: Path, directives: Mapping[str, str]):
        self.cgroup = Cgroup(f"{logs.name}-{host}")
        cleanup.callback(self.cgroup.remove)
        super().__init__(cleanup, program, host, logs, directives)

    def command(self) -> list[str]:
        return ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', str(self.cgroup.folder), *super().command()]

    def is_forking(self) -> bool:
        info = self.client.info()
        return "1" in (info["rdb_bgsave_in_progress"], info["aof_rewrite_in_progress"], info["aof_rewrite_scheduled"])


def kubernetes_objects(image: str) -> dict[str, Any]:
    """Describes the servers as pods of 4Gi on a worker each. The imported redis.conf has their settings."""
    labels, size = {"app": "kv"}, {"memory": "4Gi"}
    container = {
        "name": "kv", "image": image, "args": ["--cluster-enabled", "yes", "--protected-mode", "no"],
        "resources": {"requests": {"cpu": "1", **size}, "limits": size}}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    items: list[dict[str, Any]] = [{
        "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "kv"},
        "spec": {"serviceName": "kv", "replicas": 6, "selector": {"matchLabels": labels}, "template": template}}]
    ready = [{"type": "Ready", "status": "True"}]
    for number, host in enumerate(network.MASTERS + network.REPLICAS):
        items.append({
            "apiVersion": "v1", "kind": "Node", "metadata": {"name": f"w{number}"},
            "status": {"allocatable": {"cpu": "4", "memory": "15Gi", "pods": "110"}, "conditions": ready}})
        items.append({
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"kv-{number}", "labels": labels},
            "spec": {"containers": [container], "nodeName": f"w{number}"},
            "status": {"phase": "Running", "podIP": host, "conditions": ready}})
    return {"apiVersion": "v1", "kind": "List", "items": items}


class PeakTrial:
    def __init__(self, cleanup: contextlib.ExitStack, program: str, folder: Path, workload: PeakWorkload):
        self.folder, self.workload, self.peak = folder, workload, 0
        self.cluster = Cluster(cleanup, program, folder, DIRECTIVES, LimitedMember)
        self.servers = [
            member for member in (self.cluster.masters[0], self.cluster.replicas[0])
            if isinstance(member, LimitedMember)]

    @contextlib.contextmanager
    def watching_memory(self) -> Iterator[None]:
        ended = threading.Event()

        def watch() -> None:
            while not ended.wait(0.05):
                self.peak = max(self.peak, *(server.cgroup.anonymous_bytes() for server in self.servers))

        with ThreadPoolExecutor() as pool:
            pool.submit(watch)
            try:
                yield
            finally:
                ended.set()

    def configure(self, name: str, value: object) -> None:
        for member in self.cluster.members:
            member.client.call("CONFIG", "SET", name, value)
            member.client.call("CONFIG", "REWRITE")

    def wait_for_forks(self) -> None:
        wait(lambda: not any(server.is_forking() for server in self.servers), "the forks to end")

    def fill(self) -> None:
        load = self.workload
        self.cluster.fill(0, load.sets(range(load.keys)))
        if load.has_aof:
            self.configure("appendonly", "yes")
            self.wait_for_forks()
        # A sleep takes some 50 microseconds longer than it is asked to.
        self.configure("rdb-key-save-delay", max(0, int(1e6 * load.fork_seconds / load.keys) - 50))

    def run_periods(self, count: int) -> None:
        load = self.workload

        def job(delay: float, size: float) -> None:
            time.sleep(delay)
            load.run_job(int(min(1, size) * load.keys))

        for _ in range(count):
            fork_delay, job_delay = (load.chance.uniform(0, LATEST_START) for _ in range(2))
            size = load.job_size * load.chance.uniform(0.9, 1.1)
            with ThreadPoolExecutor() as pool:
                running = pool.submit(job, job_delay, size) if load.job else None
                time.sleep(fork_delay)
                self.wait_for_forks()
                for server in self.servers:
                    server.client.call("BGREWRITEAOF" if load.has_aof else "BGSAVE")
                self.wait_for_forks()
                if running:
                    running.result()
        wait(lambda: self.cluster.is_in_sync(0), "the replica to catch up")

    def advice(self, rehearse: str) -> dict[str, str]:
        """Imports the cluster between two jobs, and saves the forecast. Returns the advised values of --set."""
        forecasts = Forecasts(rehearse, self.folder)
        time.sleep(2)
        forecasts.import_cluster()
        info = self.servers[0].client.info()
        valkey = info.get("valkey_version")
        image = f"valkey/valkey:{valkey}" if valkey else f"redis:{info['redis_version']}"
        model = self.folder / "model"
        (model / "environment.yaml").unlink()
        (model / "kubernetes").mkdir()
        (model / "kubernetes" / "dump.json").write_text(json.dumps(kubernetes_objects(image)))
        result = forecasts.capacity_from_import()
        if not (smaller := result["order"].get("smaller")):
            raise Failure(f"no smaller size is advised: {result['verdict']}")
        return dict(word.split("=", 1) for word in smaller["set"])

    def follow(self, advice: dict[str, str]) -> int:
        """Returns the memory limit in bytes."""
        for name, value in advice.items():
            if name not in ("memory", "memory-request", "cpu", "cpu-request") and not name.startswith("worker"):
                self.configure(name, value)
        number, unit = re.findall(r"^([\d.]+)([MG])i$", advice["memory"])[0]
        return int(float(number) * MIB * (1024 if unit == "G" else 1))

    def resync(self) -> None:
        replica = self.servers[1]
        replica.kill()
        for file in [*replica.folder.glob("*.rdb"), *replica.folder.glob("appendonlydir/*")]:
            file.unlink()
        replica.start()
        wait(lambda: self.cluster.is_in_sync(0), "the full resync")
        self.wait_for_forks()

    def run(self, rehearse: str, outcome: Outcome) -> None:
        self.fill()
        limit = 0
        try:
            with self.watching_memory(), steady(0, self.workload.write_rate, self.workload.send_writes):
                self.run_periods(3)
                limit = self.follow(self.advice(rehearse))
                outcome.cells["advised MiB"] = str(limit // MIB)
                for server in self.servers:
                    server.cgroup.set_limit(limit)
                self.run_periods(2)
                self.resync()
        finally:
            kills = sum(server.cgroup.oom_kills() for server in self.servers)
            outcome.cells |= {"peak MiB": str(self.peak // MIB), "OOM kills": str(kills)}
            outcome.expect(kills == 0, "a server or its fork was OOM-killed")
        outcome.cells["advice / peak"] = f"{limit / self.peak:.2f}"
        outcome.expect(bool(self.workload.job) or limit <= 2 * self.peak, "the advice is over twice the peak")


def main() -> None:
    rehearse, program, seed, path = sys.argv[1:]
    folder, workload = Path(path), PeakWorkload.draw(int(seed))
    outcome = Outcome({"drawn": str(workload)})
    network.create()
    try:
        with contextlib.ExitStack() as cleanup:
            PeakTrial(cleanup, program, folder, workload).run(rehearse, outcome)
    except (Failure, ErrorReply, OSError) as failure:
        outcome.misses.append(str(failure))
    (folder / "outcome.json").write_text(json.dumps(dataclasses.asdict(outcome)))


if __name__ == "__main__":
    main()
