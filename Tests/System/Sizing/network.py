"""The network of one trial: six addresses, and a slow link from each master to its replica."""
import contextlib
import subprocess
from collections.abc import Iterator
from pathlib import Path

# Rehearse takes all of 127.0.0.0/8 for one host. These addresses exist only in the trial's network namespace.
MASTERS = ["192.0.2.1", "192.0.2.2", "192.0.2.3"]
REPLICAS = ["192.0.2.4", "192.0.2.5", "192.0.2.6"]
PORT = 6379
LINK_BYTES_PER_SECOND = 2_000_000


def run(command: str) -> str:
    return subprocess.run(command.split(), check=True, stdout=subprocess.PIPE, text=True).stdout


def create() -> None:
    if run("ip link show up"):
        raise RuntimeError("a trial needs a new network namespace: start it with run.py")
    run("ip link set lo up mtu 9000")
    for host in MASTERS + REPLICAS:
        run(f"ip address add {host}/32 dev lo")
    # The default socket buffers would hold more than the replica buffer of these trials.
    for name in ("tcp_rmem", "tcp_wmem"):
        Path("/proc/sys/net/ipv4", name).write_text("4096 65536 65536")


@contextlib.contextmanager
def slow_replication() -> Iterator[None]:
    """A shard's snapshot and stream share one link. Clients and the cluster bus are not slowed."""
    run("tc qdisc add dev lo root handle 1: htb")
    for number, replica in enumerate(REPLICAS, start=1):
        run(f"tc class add dev lo parent 1: classid 1:{number} "
            f"htb rate {LINK_BYTES_PER_SECOND}bps burst 128k cburst 128k quantum 9000")
        run(f"tc filter add dev lo parent 1: protocol ip u32 match ip src {MASTERS[number - 1]} "
            f"match ip sport {PORT} 0xffff match ip dst {replica} flowid 1:{number}")
    try:
        yield
    finally:
        run("tc qdisc delete dev lo root")
