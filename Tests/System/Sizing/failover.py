"""Freezes a master under load and a CPU limit, and compares its successor's latency with the saved forecast.

The old master continues after a while, and then needs a full resync. Two idle masters provide the votes.
"""
import contextlib
import json
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from servers import Server
from shard import Shard, Workload
from throughput import build_client, limit_cpu, run_client

HEADER = "| server | downtime, s | p99 while away, ms | p99 in the resync, ms | the master's child, s |"
CORES = 0.4
LOW_RATE = 3000
PEAK = 2
NODE_TIMEOUT_MS = 2000
SCENARIO = """apiVersion: rehearse/v1
kind: Scenario
metadata: {name: frozen}
spec:
  timeline: [{at: 0s, freeze: {pod: cache-0, for: 10s}}]
  until: {atMost: 2min}
"""


def add_voters(cleanup: contextlib.ExitStack, shard: Shard, program: str, folder: Path) -> None:
    """Each takes one of the last two slots. The client's keys in them are answered with a redirection."""
    servers = list(shard.servers)
    for slot in (16382, 16383):
        voter = Server(cleanup, program, folder / f"voter-{slot}", {"cluster-enabled": "yes", "save": '""'})
        for key in shard.master.call("CLUSTER", "GETKEYSINSLOT", slot, 100_000):
            shard.master.call("DEL", key)
        for server in servers:
            server.call("CLUSTER", "DELSLOTS", slot)
        voter.call("CLUSTER", "ADDSLOTS", slot)
        voter.call("CLUSTER", "BUMPEPOCH")
        voter.call("CLUSTER", "MEET", "127.0.0.1", shard.master.port, shard.master.bus_port)
        servers.append(voter)
        shard.wait(lambda: all(
            {"cluster_state:ok", f"cluster_size:{len(servers) - 1}"} <= set(server.call("CLUSTER", "INFO").split())
            for server in servers))
    for server in servers:
        server.call("CONFIG", "SET", "cluster-node-timeout", NODE_TIMEOUT_MS)
    shard.configure("cluster-replica-no-failover", "no")


def forecast(rehearse: str, folder: Path) -> Any:
    """Only manifests can state a CPU limit, so the imported workload is put on six pods."""
    manifests = Path(__file__).with_name("cluster.yaml").read_text()
    (folder / "cluster.yaml").write_text(
        manifests.replace("replicas: 2", "replicas: 6").replace('--appendonly, "yes"', '--save, ""'))
    (folder / "frozen.yaml").write_text(SCENARIO)
    settings = [
        f"cpu={CORES}", f"peak={PEAK}x", f"cluster-node-timeout={NODE_TIMEOUT_MS}", "repl-diskless-sync-delay=0",
        "client-output-buffer-limit=replica 256mb 0 0"]
    command = [
        rehearse, "run", "cluster.yaml", "--demand", "imported/demand.yaml", "frozen.yaml", "--scenario", "frozen",
        "--runs", "50", "-o", "json", *(f"--set={setting}" for setting in settings)]
    answer = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    if answer.returncode != 0:
        sys.exit(f"rehearse run exited with {answer.returncode}: {answer.stderr}")
    return json.loads(answer.stdout)


def fail_over(shard: Shard, client: Path) -> list[float]:
    """Returns the measured figures of HEADER."""
    rate, successor = PEAK * LOW_RATE, shard.replica
    with ThreadPoolExecutor() as pool:
        pool.submit(run_client, client, shard.master.port, rate, 2)
        time.sleep(1)
        shard.master.process.send_signal(signal.SIGSTOP)
        try:
            frozen_at = time.monotonic()
            while successor.info()["role"] != "master" or "cluster_state:ok" not in successor.call("CLUSTER", "INFO"):
                if time.monotonic() > frozen_at + 60:
                    sys.exit("The replica was not promoted.")
                time.sleep(0.02)
            downtime = time.monotonic() - frozen_at
            away = run_client(client, successor.port, rate, 10 - min(5, downtime))[1]
        finally:
            shard.master.process.send_signal(signal.SIGCONT)
    while successor.info()["rdb_bgsave_in_progress"] == "0":
        run_client(client, successor.port, rate, 0.1)
    forked_at, resync = time.monotonic(), []
    while successor.info()["rdb_bgsave_in_progress"] == "1":
        resync.append(run_client(client, successor.port, rate, 1)[1])
    return [downtime, 1000 * away, 1000 * statistics.median(resync), time.monotonic() - forked_at]


def trial(program: str, rehearse: str, files: Path, saved: Path) -> list[tuple[float, float]]:
    """Returns the measurement and the forecast of each figure of HEADER."""
    client = build_client(files)
    with contextlib.ExitStack() as cleanup, ThreadPoolExecutor() as pool:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir=files)))
        shard = Shard(cleanup, program, files, Workload(1_000_000, 100, 0), 1 << 28)
        add_voters(cleanup, shard, program, folder)
        for server in shard.servers:
            limit_cpu(cleanup, server, CORES)
        low_load = pool.submit(run_client, client, shard.master.port, LOW_RATE, 8)
        subprocess.run(
            [rehearse, "import", f"127.0.0.1:{shard.master.port}", "-o", folder / "imported"], check=True,
            capture_output=True)
        low_load.result()
        result = forecast(rehearse, folder)
        saved.write_text(json.dumps(result))
        measured = fail_over(shard, client)
    requests = result["requests"]
    periods = [period for period in requests["periods"] if period["phase"] == "resync"]
    highest = max(period["threadLoad"] for period in periods)
    child = sum(period["to"] - period["from"] for period in periods if period["threadLoad"] == highest)
    forecasts = [
        result["outage"]["anySlot"]["p50"] / 1000, requests["degraded"]["latency"], requests["resync"]["latency"],
        child / 1000]
    return list(zip(measured, forecasts, strict=True))
