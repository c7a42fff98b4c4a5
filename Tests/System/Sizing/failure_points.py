"""Finds the write rate and the memory limit at which real servers fail."""
import math

from servers import OutOfMemory
from shard import ResyncAborted, Shard

MIB = 1 << 20
BUFFER = 64 * MIB


def resync_finishes(shard: Shard, rate: float) -> bool:
    try:
        with shard.writing(rate):
            shard.resync(restarts_empty=True)
    except ResyncAborted:
        print(f"  {rate:.0f} writes/s: the resync was aborted", flush=True)
        return False
    print(f"  {rate:.0f} writes/s: in sync", flush=True)
    return True


def breaking_rate(shard: Shard, rate: float) -> tuple[float, float]:
    """Bisects to two write rates within 8 %: one at which a full resync finishes, and one at which it does not."""
    low, high = 0.0, math.inf
    while high > 1.08 * low:
        low, high = (rate, high) if resync_finishes(shard, rate) else (low, rate)
        if high == math.inf:
            rate *= 1.16
        elif low == 0:
            rate /= 1.16
        else:
            rate = math.sqrt(low * high)
    shard.wait(shard.is_in_sync)
    return low, high


def prepare_for_memory_trials(shard: Shard) -> None:
    """Sets the advised backlog of 60 s, and a buffer that does not end the resync."""
    workload = shard.workload
    shard.configure("client-output-buffer-limit", "replica 1gb 0 0")
    shard.fill_backlog(60 * workload.writes_per_second * workload.write_bytes)
    if workload.has_aof:
        shard.configure("appendonly", "yes")
    shard.wait(shard.is_in_sync)


def fatal_limit(shard: Shard, limit: float) -> float:
    """Lowers the limit until a full resync kills a server: to 2 % below the peak of the last resync that passed."""
    with shard.writing(shard.workload.writes_per_second):
        while True:
            try:
                for server in shard.servers:
                    server.cgroup.set_limit(limit)
                shard.resync(restarts_empty=False)
            except OutOfMemory as error:
                print(f"  limit {limit // MIB:.0f} MiB: {error}", flush=True)
                return limit
            peaks = ", ".join(f"{name} {peak // MIB}" for name, peak in shard.peaks.items())
            print(f"  limit {limit // MIB:.0f} MiB: in sync; peaks: {peaks}", flush=True)
            limit = 0.98 * max(shard.peaks.values())
