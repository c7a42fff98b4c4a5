"""Causes incidents on real servers, and saves their logs beside the downtime that a writer saw.

  incidents.py FOLDER SEED SERVER...

Needs root: each incident runs in its own network and PID namespaces. Finished incidents are kept.
"""
import json
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import KEYS, Cluster, address, call


def wait_for_failover(cluster: Cluster) -> None:
    time.sleep(cluster.timeout * 2 + 4)


def stop(cluster: Cluster, server: int, how: signal.Signals) -> None:
    cluster.processes[server].send_signal(how)
    cluster.processes[server].wait()


def stop_and_return(cluster: Cluster, server: int, how: signal.Signals) -> None:
    stop(cluster, server, how)
    wait_for_failover(cluster)
    cluster.start(server)


def restart(cluster: Cluster, master: int) -> None:
    stop(cluster, master, signal.SIGTERM)
    time.sleep(random.uniform(0.1, 1))
    cluster.start(master)


def hang(cluster: Cluster, master: int) -> None:
    cluster.processes[master].send_signal(signal.SIGSTOP)
    wait_for_failover(cluster)
    cluster.processes[master].send_signal(signal.SIGCONT)


def cut(cluster: Cluster, master: int) -> None:
    rules = f"ip saddr {address(master)} drop; ip daddr {address(master)} drop;"
    subprocess.run(["nft", f"table ip cut {{ chain input {{ type filter hook input priority 0; {rules} }}; }}"],
                   check=True)
    wait_for_failover(cluster)
    subprocess.run(["nft", "delete table ip cut"], check=True)


def slow_disk(cluster: Cluster, master: int) -> None:
    stall = cluster.data / str(master) / "stall"
    stall.touch()
    time.sleep(3)
    wait_for_failover(cluster)
    stall.unlink()


def lost_quorum(cluster: Cluster, master: int) -> None:
    masters = [master, (master + 1) % 3]
    for server in masters:
        stop(cluster, server, signal.SIGKILL)
    wait_for_failover(cluster)
    for server in masters:
        cluster.start(server)
    time.sleep(5)


def stale_replica(cluster: Cluster, master: int) -> None:
    """The replica can't log in to its master for longer than its data stays valid."""
    for name, value in [("cluster-replica-validity-factor", 1), ("repl-ping-replica-period", 1), ("masterauth", "x")]:
        call(master + 3, "CONFIG", "SET", name, value)
    call(master, "CLIENT", "KILL", "TYPE", "replica")
    wait_for_failover(cluster)
    stop(cluster, master, signal.SIGKILL)
    time.sleep(cluster.timeout * 3 + 8)


def resync_loop(cluster: Cluster, master: int) -> None:
    """Writes overflow the replica's output buffer during each full resync."""
    tag = f"{{{KEYS[master]}}}"
    call(master, "DEBUG", "POPULATE", 300, tag)
    for name, value in [("rdb-key-save-delay", 10000), ("repl-backlog-size", 16384), ("repl-rdb-channel", "no"),
                        ("client-output-buffer-limit", "replica 100000 0 0")]:
        call(master, "CONFIG", "SET", name, value)
    for _ in range(40):
        call(master, "SET", tag, "x" * 300000)
        time.sleep(0.5)


def lost_shard(cluster: Cluster, master: int) -> None:
    for server in [master + 3, master]:
        stop(cluster, server, signal.SIGKILL)
        wait_for_failover(cluster)
    cluster.start(master)
    wait_for_failover(cluster)


INCIDENTS = {
    "shutdown": lambda cluster, master: stop_and_return(cluster, master, signal.SIGTERM),
    "kill": lambda cluster, master: stop_and_return(cluster, master, signal.SIGKILL),
    "crash": lambda cluster, master: stop_and_return(cluster, master, signal.SIGSEGV),
    "dead-replica": lambda cluster, master: stop_and_return(cluster, master + 3, signal.SIGKILL),
    "manual": lambda _, master: call(master + 3, "CLUSTER", "FAILOVER"),
    "restart": restart, "hang": hang, "cut": cut, "slow-disk": slow_disk, "lost-quorum": lost_quorum,
    "stale-replica": stale_replica, "resync-loop": resync_loop, "lost-shard": lost_shard,
}


def run_incident(name: str, program: str, folder: Path, data: Path) -> None:
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    random.seed(folder.name)
    options = ["--crash-memcheck-enabled", "no"]
    if "valkey" in Path(program).name:
        options += ["--log-format", random.choice(["legacy", "logfmt"] + ["json"] * ("9.0" not in program)),
                    "--log-timestamp-format", random.choice(["legacy", "iso8601", "milliseconds"])]
    master = random.randrange(3)
    cluster = Cluster(program, folder, data, random.choice([3, 5, 5, 8]), options)
    cluster.form()
    (folder / "nodes.txt").write_text(call(0, "CLUSTER", "NODES") + "\n")
    time.sleep(random.uniform(10, 12))
    start = time.time()
    INCIDENTS[name](cluster, master)
    time.sleep(8)
    end = time.time()
    for process in cluster.processes.values():
        process.send_signal(signal.SIGSTOP)
    truth = {"incident": name, "master": master, "timeout": cluster.timeout, "start": start, "end": end,
             "gaps": cluster.gaps(start - 1, end)}
    (folder / "truth.json").write_text(json.dumps(truth))


def run_isolated(name: str, program: str, folder: Path) -> None:
    if (folder / "truth.json").exists():
        return
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    with tempfile.TemporaryDirectory(dir="/dev/shm") as data:
        subprocess.run(["unshare", "--net", "--pid", "--kill-child", sys.executable, "-B", __file__, "--inside",
                        name, program, folder, data], check=True)


def main(folder: Path, seed: str, programs: list[str]) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    source = Path(__file__).with_name("stalled_disk.c")
    subprocess.run(["cc", "-shared", "-fPIC", "-o", folder / "stalled_disk.so", source], check=True)
    trials = []
    for program in programs:
        version = subprocess.check_output([program, "--version"], text=True).split("v=")[1].split()[0]
        trials += [(name, str(Path(program).absolute()), folder / f"{name}-{version}-{seed}") for name in INCIDENTS]
    with ThreadPoolExecutor(5) as pool:
        list(pool.map(lambda trial: run_isolated(*trial), trials))


if sys.argv[1] == "--inside":
    run_incident(sys.argv[2], sys.argv[3], Path(sys.argv[4]), Path(sys.argv[5]))
else:
    main(Path(sys.argv[1]).absolute(), sys.argv[2], sys.argv[3:])
