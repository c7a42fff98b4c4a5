"""Imports a cluster under load, and tries a full resync on both sides of the forecast breaking point."""
import contextlib
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from cluster import SHARDS, Cluster
from forecasts import Forecasts
from network import LINK_BYTES_PER_SECOND, slow_replication
from outcome import Outcome, error_text
from servers import Failure
from traffic import steady
from workloads import Strings

SETTINGS = ("--set", f"demand.hardware.workerBandwidth={LINK_BYTES_PER_SECOND / 1e6:g}MB/s")
# The largest underestimate, and the largest difference between `import` and another way to measure the same cluster.
TOLERANCE = 0.25
# Beyond this factor, the stream alone fills the link.
LARGEST_FACTOR = 10


def largest(capacity: Any, group: str, name: str) -> float:
    return max(server[group][name] for server in capacity["servers"] if server["role"] == "master")


class ResyncTrial:
    def __init__(self, rehearse: str, program: str, folder: Path, workload: type[Strings], outcome: Outcome):
        self.rehearse, self.program, self.folder = rehearse, program, folder
        self.workload, self.outcome = workload, outcome

    def run(self) -> None:
        points = [point for point in self.measure()["breakingPoints"] if point["id"] == "kill-master"]
        if not points:
            raise Failure("kill-master has no breaking point")
        factor = points[0]["factor"]
        self.outcome.cells["breaking point"] = f"{factor:.2f}x"
        if not 0 < factor < LARGEST_FACTOR:
            raise Failure(f"a breaking point of {factor}x can't be right")
        self.resync(factor, percent=75)
        self.resync(factor, percent=150)

    @contextlib.contextmanager
    def imported_cluster(self, name: str, factor: float) -> Iterator[tuple[Cluster, Forecasts]]:
        """Each cluster is new, so that its INFO says nothing about an earlier resync."""
        with contextlib.ExitStack() as cleanup:
            cluster = Cluster(cleanup, self.program, self.folder / name, self.workload.DIRECTIVES)
            loads = [self.workload(shard, factor) for shard in SHARDS]
            for load in loads:
                cluster.fill(load.shard, load.dataset())
            cleanup.enter_context(slow_replication())
            for load in loads:
                cleanup.enter_context(steady(load.shard, load.write_rate, load.send_writes))
                cleanup.enter_context(steady(load.shard, load.read_rate, load.send_reads))
            # The instantaneous rates of INFO cover 1.6 s, and must not include the filling.
            time.sleep(2)
            forecasts = Forecasts(self.rehearse, self.folder / name, SETTINGS)
            forecasts.import_cluster()
            yield cluster, forecasts

    def measure(self) -> Any:
        """Compares the three ways to measure a workload, and returns the forecast from `import`."""
        with self.imported_cluster("today", 1) as (cluster, forecasts):
            replies = cluster.info_replies()
            before, start = cluster.offsets(), time.monotonic()
            live = forecasts.capacity_from_servers()
            after, seconds = cluster.offsets(), time.monotonic() - start
            stream = max(after[shard] - before[shard] for shard in SHARDS) / seconds
            memory = max(master.number("used_memory") for master in cluster.masters)
            snapshot = max(replica.snapshot_bytes() for replica in cluster.replicas)
        results = {
            "import": forecasts.capacity_from_import(), "--from": live, "INFO": forecasts.capacity_from_info(replies)}
        for title, real, path in (
                ("memory", memory, ("memory", "used")), ("snapshot", snapshot, ("files", "snapshot")),
                ("stream", stream, ("network", "replicationOut"))):
            values = {source: largest(result, *path) for source, result in results.items()}
            errors = " / ".join(error_text(value, real) for value in values.values())
            self.outcome.cells[f"{title}: {' / '.join(values)}"] = errors
            self.outcome.expect(min(values.values()) >= (1 - TOLERANCE) * real, f"the {title} is underestimated")
            if title == "snapshot":
                # INFO has no sample of the keys, so it can only give an upper bound.
                del values["INFO"]
            for source, value in values.items():
                self.outcome.expect(
                    abs(value - values["import"]) <= TOLERANCE * values["import"],
                    f"{title}: {source} gives {value:,.0f}, and import {values['import']:,.0f}")
        return results["import"]

    def resync(self, breaking_point: float, percent: int) -> None:
        with self.imported_cluster(f"at-{percent}", breaking_point * percent / 100) as (cluster, forecasts):
            finishes = cluster.resync_finishes()
        resync, gate = "finishes" if finishes else "loops", forecasts.gate()
        self.outcome.cells[f"at {percent} %: resync, gate"] = f"{resync}, {gate}"
        self.outcome.expect(finishes == (percent < 100), f"the resync {resync} at {percent} %")
        self.outcome.expect(finishes == (gate == "passes"), f"at {percent} %, the resync {resync}; gate: {gate}")
