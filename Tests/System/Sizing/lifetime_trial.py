"""Times the keys of a full cache with keyspace notifications, and compares their mean lifetime with the forecast."""
import contextlib
import functools
import itertools
import random
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from cluster import SHARDS, Cluster
from forecasts import Forecasts
from network import MASTERS, PORT
from outcome import Outcome, error_text
from servers import TIMEOUT, Connection, Failure
from traffic import key, steady

# A shard holds about 3,000 keys.
MAXMEMORY, VALUE_BYTES = "16mb", 4000
TTL_MILLISECONDS = (20_000, 40_000)
WARM_UP_SECONDS, COHORT_SECONDS = 45, 20
TOLERANCE = 0.25


@dataclass(frozen=True)
class Cache:
    """On each shard, a client reads keys with a Zipf distribution, and sets those that it misses."""
    policy: str
    zipf_exponent: float
    keys: int
    reads_per_second: int

    @functools.cached_property
    def cumulative_weights(self) -> list[float]:
        return list(itertools.accumulate(rank ** -self.zipf_exponent for rank in range(1, self.keys + 1)))

    def send(self, shard: int, client: Connection, count: int) -> None:
        numbers = random.choices(range(self.keys), cum_weights=self.cumulative_weights, k=count)
        names = [key(shard, number) for number in numbers]
        values = client.pipeline([("GET", name) for name in names])
        missed = {name for name, value in zip(names, values, strict=True) if value is None}
        client.pipeline([
            ("SET", name, random.randbytes(VALUE_BYTES), "PX", random.randint(*TTL_MILLISECONDS)) for name in missed])


CACHES = {
    "lru-uniform": Cache("allkeys-lru", zipf_exponent=0, keys=10_000, reads_per_second=450),
    "lfu-uniform": Cache("allkeys-lfu", zipf_exponent=0, keys=10_000, reads_per_second=450),
    "lru-skewed": Cache("allkeys-lru", zipf_exponent=1, keys=50_000, reads_per_second=900),
    "lfu-skewed": Cache("allkeys-lfu", zipf_exponent=1, keys=50_000, reads_per_second=900),
}


def cohort_lifetimes(host: str) -> list[float]:
    """Follows every key that is created in the next COHORT_SECONDS to its end, so that long lives count too."""
    created: dict[str, float] = {}
    lifetimes: list[float] = []
    with contextlib.closing(Connection(PORT, host)) as events:
        events.call("PSUBSCRIBE", "__keyevent@0__:*")
        cohort_end = time.monotonic() + COHORT_SECONDS
        while created or time.monotonic() < cohort_end:
            *_, channel, name = events.reply()
            now = time.monotonic()
            if now > cohort_end + TIMEOUT:
                raise Failure(f"{len(created)} keys were neither evicted nor expired")
            if channel.endswith(":new"):
                if now < cohort_end:
                    created[name] = now
            elif name in created:
                lifetimes.append(now - created.pop(name))
    return lifetimes


def run(rehearse: str, program: str, folder: Path, cache: Cache, outcome: Outcome) -> None:
    forecasts = Forecasts(rehearse, folder)
    # The notifications are for new, expired and evicted keys.
    directives = {"maxmemory": MAXMEMORY, "maxmemory-policy": cache.policy, "notify-keyspace-events": "Enxe"}
    with ThreadPoolExecutor() as pool, contextlib.ExitStack() as cleanup:
        Cluster(cleanup, program, folder, directives)
        for shard in SHARDS:
            cleanup.enter_context(steady(shard, cache.reads_per_second, functools.partial(cache.send, shard)))
        time.sleep(WARM_UP_SECONDS)
        cohorts = pool.map(cohort_lifetimes, MASTERS)
        forecasts.import_cluster()
        lifetimes = list(itertools.chain.from_iterable(cohorts))
    mean = statistics.fmean(lifetimes)
    outcome.cells |= {
        "keys timed": f"{len(lifetimes):,}", "median lifetime": f"{statistics.median(lifetimes):.1f} s",
        "mean": f"{mean:.1f} s"}
    forecast = (forecasts.capacity_from_import().get("cache") or {}).get("lifetimeSeconds")
    if forecast is None:
        raise Failure("no lifetime is forecast")
    error = error_text(forecast, mean)
    outcome.cells["forecast"] = f"{forecast:.1f} s ({error})"
    if cache.zipf_exponent == 0:
        outcome.expect(abs(forecast / mean - 1) <= TOLERANCE, f"the forecast lifetime is off by {error}")
