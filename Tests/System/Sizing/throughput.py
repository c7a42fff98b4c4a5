"""Measures a real master at low load, saves the forecast, and then raises the load until the master is saturated.

The master has core 0. Its replica and the client share core 1.
"""
import contextlib
import math
import os
import subprocess
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from servers import Server
from shard import Shard, Workload

HEADER = "| server, setup | saturation /s: measured | forecast | rate at the p99 target: measured | forecast |"
CONNECTIONS = 40
WRITE_FRACTION = 0.2
TARGET_SECONDS = 0.02
# The steps of the load, as fractions of the measured saturation.
STEPS = (0.3, 0.45, 0.6, 0.7, 0.8, 0.9)


@dataclass(frozen=True)
class Setup:
    # The rate at which the workload is measured.
    low_rate: int
    directives: dict[str, str] = field(default_factory=dict)
    fsync_ms: int = 0
    cores: float | None = None


SETUPS = {
    "replica": Setup(8000),
    "everysec": Setup(8000, {"appendonly": "yes", "appendfsync": "everysec"}, fsync_ms=20),
    "always": Setup(1000, {"appendonly": "yes", "appendfsync": "always"}, fsync_ms=4),
    "quota": Setup(3000, cores=0.4),
}


def build_client(folder: Path) -> Path:
    program = folder / "pool_client"
    subprocess.run(["cc", "-O2", "-o", program, Path(__file__).with_name("pool_client.c"), "-lm"], check=True)
    return program


def run_client(client: Path, port: int, rate: float, seconds: float) -> tuple[float, float]:
    """Returns the answers per second, and the p99."""
    command = ["taskset", "-c", "1", client, port, CONNECTIONS, rate, seconds, WRITE_FRACTION]
    words = subprocess.run(list(map(str, command)), check=True, capture_output=True, text=True).stdout.split()
    return float(words[0]), float(words[2])


@contextlib.contextmanager
def slow_storage(library: Path, folder: Path, milliseconds: int) -> Iterator[None]:
    """Each fsync of the servers that start meanwhile takes that long."""
    variables = {
        "LD_PRELOAD": str(library), "REHEARSE_SLOW_ROOT": str(folder.resolve()), "REHEARSE_SLOW_KIND": "disk",
        "REHEARSE_SLOW_COMMIT": f"0:{milliseconds * 10**6},1:{milliseconds * 10**6}", "REHEARSE_SLOW_SEED": "1"}
    os.environ.update(variables if milliseconds else {})
    try:
        yield
    finally:
        for name in variables if milliseconds else ():
            del os.environ[name]


def limit_cpu(cleanup: contextlib.ExitStack, server: Server, cores: float) -> None:
    lines = (line.split(":", 2) for line in Path("/proc/self/cgroup").read_text().splitlines())
    parent = Path("/sys/fs/cgroup/cpu" + next(path for _, names, path in lines if "cpu" in names.split(",")))
    group = parent / f"rehearse-sizing-{os.getpid()}-{server.name}"
    group.mkdir()
    cleanup.callback(group.rmdir)
    (group / "cpu.cfs_quota_us").write_text(str(int(cores * 100_000)))
    (group / "cgroup.procs").write_text(str(server.process.pid))
    cleanup.callback((parent / "cgroup.procs").write_text, str(server.process.pid))


def rate_at_target(points: list[tuple[float, float]]) -> float:
    """Between the last step that meets the target and the next, on a logarithmic scale of the p99."""
    met = [index for index, (_, p99) in enumerate(points) if p99 <= TARGET_SECONDS]
    if not met:
        return 0
    (low_rate, low), (high_rate, high) = points[met[-1]:met[-1] + 2]
    return low_rate + (high_rate - low_rate) * math.log(TARGET_SECONDS / low) / math.log(high / low)


def trial(name: str, program: str, rehearse: str, files: Path, forecast: Callable[..., Any]) -> list[float]:
    """Returns the four figures of HEADER."""
    setup, client = SETUPS[name], build_client(files)
    with contextlib.ExitStack() as cleanup, ThreadPoolExecutor() as pool:
        with slow_storage(Path(rehearse).with_name("libSlowStorage.so"), files, setup.fsync_ms):
            shard = Shard(cleanup, program, files, Workload(100_000, 100, 0), 1 << 28)
        for directive, value in setup.directives.items():
            shard.configure(directive, value)
        shard.wait(lambda: all(server.info()["aof_rewrite_in_progress"] == "0" for server in shard.servers))
        for core, server in enumerate(shard.servers):
            os.sched_setaffinity(server.process.pid, {core})
        options = ["--set", f"demand.expect.latency.p99={TARGET_SECONDS}s"]
        if setup.cores:
            limit_cpu(cleanup, shard.master, setup.cores)
            options += ["--set", f"cpu={setup.cores}"]
        port = shard.master.port
        low_load = pool.submit(run_client, client, port, setup.low_rate, 5)
        result = forecast(shard, f"throughput {name}", "--watch", "3s", *options)
        low_load.result()
        factors = {limit["name"]: limit["factor"] for limit in result["limits"]}
        seen = result["demand"]["readsPerSecond"] + result["demand"]["writesPerSecond"]
        saturation = run_client(client, port, 0, 3)[0]
        points = [(step * saturation, run_client(client, port, step * saturation, 2)[1]) for step in STEPS]
        print("  p99 in ms: " + ", ".join(f"{1000 * p99:.1f} at {rate:.0f}/s" for rate, p99 in points), flush=True)
    at_target = rate_at_target([*points, (saturation, 10 * TARGET_SECONDS)])
    return [saturation, factors["cpu.thread"] * seen, at_target, factors["expectation.latency"] * seen]
