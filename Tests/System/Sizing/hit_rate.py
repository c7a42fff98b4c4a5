#!/usr/bin/env python3
"""Compares the forecast hit rate with real caches of half and twice the memory. See "Hit rate" in memory.md.

Each workload sends the same requests to three clusters, and Rehearse measures the one in the middle. The trial needs
no root. Exits with 1 if a real hit rate is more than 3 points outside the forecast range.
"""
import argparse
import binascii
import contextlib
import functools
import itertools
import json
import math
import random
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from concurrent import futures
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from matrix import print_table
from servers import Connection, Failure, encode, server_name

MAXMEMORY = 8 << 20
FACTORS = (0.5, 1, 2)
WARM_UP_SECONDS, WATCH_SECONDS, TRUTH_SECONDS = 150, 20, 60
LONGEST_PAUSE_SECONDS = 3
SLOT_COUNT = 16384
# The default offset of the bus would lead into the ports of outgoing connections.
FIRST_PORT, BUS_OFFSET = 23000, 50
TOLERANCE = 0.03
# The sizes of the values, in standard deviations from the median.
DEVIATIONS = statistics.NormalDist().samples(997, seed=1)

# Returns the number of the key for the request with this index.
Keys = Callable[[random.Random, int], int]


def zipf(exponent: float, count: int) -> Keys:
    @functools.cache
    def weights() -> list[float]:
        return list(itertools.accumulate(rank ** -exponent for rank in range(1, count + 1)))

    return lambda chance, _: chance.choices(range(count), cum_weights=weights())[0]


def with_scan(keys: Keys, every: int, length: int = 10 ** 9) -> Keys:
    """One request in `every` belongs to a scan, which starts again after `length` keys."""
    return lambda chance, index: keys(chance, index) if index % every else -1 - index // every % length


def recent(mean_age: float, reads_per_key: int) -> Keys:
    """New keys appear steadily, and lose their popularity, as in a news feed."""
    return lambda chance, index: index // reads_per_key - int(chance.expovariate(1 / mean_age))


@dataclass(frozen=True)
class Workload:
    """A client reads keys, and sets those that it misses. The values have a log-normal size."""
    keys: Keys
    per_second: int
    median_bytes: int = 1000
    sigma: float = 0.8
    ttl_seconds: int = 0
    # The fraction of the requests that set their key without reading it.
    updates: float = 0
    policy: str = "allkeys-lru"
    shards: int = 1

    def write(self, number: int) -> bytes:
        size = min(12_000, self.median_bytes * math.exp(self.sigma * DEVIATIONS[number % len(DEVIATIONS)]))
        name = b"item:%d" % number
        if self.ttl_seconds:
            return encode(b"SET", name, bytes(int(size)), b"PX", int(self.ttl_seconds * random.uniform(800, 1200)))
        return b"*3\r\n$3\r\nSET\r\n$%d\r\n%b\r\n$%d\r\n%b\r\n" % (len(name), name, size, bytes(int(size)))


WORKLOADS = {
    "Zipf 0.8": Workload(zipf(0.8, 40_000), 300),
    "Zipf 1.1, 3 shards": Workload(zipf(1.1, 200_000), 900, median_bytes=2000, sigma=0.5, shards=3),
    "Zipf 0.95, TTL": Workload(zipf(0.95, 60_000), 400, ttl_seconds=60, policy="volatile-lru"),
    "Zipf 0.9, short TTL": Workload(zipf(0.9, 20_000), 350, ttl_seconds=20),
    "Zipf 0.9, 30 % updates": Workload(zipf(0.9, 30_000), 400, updates=0.3),
    "hot set and scan": Workload(with_scan(zipf(0, 1000), every=4), 400, sigma=1.1),
    "news feed": Workload(recent(1500, 4), 350, median_bytes=1500, sigma=0.4),
    "uniform": Workload(zipf(0, 12_000), 250),
    "all keys fit": Workload(zipf(0.7, 3000), 250),
    "Zipf 1.0 and a loop": Workload(with_scan(zipf(1, 20_000), every=3, length=3500), 300),
    "Zipf 0.9, LFU": Workload(zipf(0.9, 30_000), 300, policy="allkeys-lfu"),
}


class Cache:
    """A cluster without replicas, and its client."""

    def __init__(
            self, cleanup: contextlib.ExitStack, program: str, unused_ports: Iterator[int], workload: Workload,
            maxmemory: int) -> None:
        ports = list(itertools.islice(unused_ports, workload.shards))
        self.ports, self.workload = ports, workload
        self.hits = self.lookups = 0
        self.clients = [self.start(cleanup, program, port, maxmemory) for port in ports]
        for shard, client in enumerate(self.clients):
            first, end = (-(-SLOT_COUNT * index // len(ports)) for index in (shard, shard + 1))
            client.call("CLUSTER", "ADDSLOTSRANGE", first, end - 1)
            client.call("CLUSTER", "MEET", "127.0.0.1", ports[0], ports[0] + BUS_OFFSET)

    def start(self, cleanup: contextlib.ExitStack, program: str, port: int, maxmemory: int) -> Connection:
        folder = cleanup.enter_context(tempfile.TemporaryDirectory())
        server = cleanup.enter_context(subprocess.Popen(
            [program, "--bind", "127.0.0.1", "--port", str(port), "--cluster-enabled", "yes", "--save", "",
             "--maxmemory", str(maxmemory), "--maxmemory-policy", self.workload.policy, "--logfile", "log",
             "--cluster-port", str(port + BUS_OFFSET)],
            cwd=folder))
        cleanup.callback(server.kill)
        # The log is read first, so that the trial never writes to another server on this port.
        log = Path(folder, "log")
        while not (log.exists() and "Ready to accept connections" in log.read_text()):
            if server.poll() is not None:
                raise Failure(f"the server on port {port} did not start; choose other ports with --first-port")
            time.sleep(0.05)
        return cleanup.enter_context(contextlib.closing(Connection(port)))

    def is_ready(self) -> bool:
        return all("cluster_state:ok" in client.call("CLUSTER", "INFO") for client in self.clients)

    def exchange(self, shard: int, requests: list[tuple[int, bool]]) -> Iterator[None]:
        """Yields whenever it waits for the server. A request is the number of a key, and whether it is an update."""
        client = self.clients[shard]
        own = [request for request in requests if len(self.ports) == 1 or self.shard(request[0]) == shard]
        reads = [number for number, is_update in own if not is_update]
        # STRLEN looks a key up as GET does, and its reply takes less time to parse.
        client.socket.sendall(b"".join(b"STRLEN item:%d\r\n" % number for number in reads))
        yield
        missed = [number for number in reads if client.replies.readline() == b":0\r\n"]
        self.hits += len(reads) - len(missed)
        self.lookups += len(reads)
        written = missed + [number for number, is_update in own if is_update]
        client.socket.sendall(b"".join(map(self.workload.write, written)))
        yield
        if client.replies.read(5 * len(written)) != b"+OK\r\n" * len(written):
            raise Failure(f"the server on port {self.ports[shard]} refused a write")

    def shard(self, number: int) -> int:
        return binascii.crc_hqx(b"item:%d" % number, 0) % SLOT_COUNT * len(self.ports) // SLOT_COUNT


def send_steadily(groups: list[list[Cache]], ended: threading.Event) -> None:
    """The caches of a group get the same requests."""
    chance, start, sent = random.Random(1), time.monotonic(), 0.0
    while not ended.wait(0.2):
        now = time.monotonic() - start
        if now > WARM_UP_SECONDS and now - sent > LONGEST_PAUSE_SECONDS:
            raise Failure(f"the host is too busy for steady traffic: requests were {now - sent:.0f} s late")
        exchanges = []
        for group in groups:
            workload = group[0].workload
            indices = range(int(sent * workload.per_second), int(now * workload.per_second))
            requests = [(workload.keys(chance, index), chance.random() < workload.updates) for index in indices]
            exchanges += [cache.exchange(shard, requests) for cache in group for shard in range(workload.shards)]
        # The exchanges take turns, so that all servers work at the same time.
        list(itertools.zip_longest(*exchanges))
        sent = now


@contextlib.contextmanager
def running(program: str, workloads: dict[str, Workload], first_port: int) -> Iterator[dict[str, list[Cache]]]:
    """Yields the warm caches of each workload, in the order of FACTORS."""
    ports, ended = itertools.count(first_port), threading.Event()
    with contextlib.ExitStack() as cleanup, futures.ThreadPoolExecutor() as pool:
        caches = {
            name: [Cache(cleanup, program, ports, workload, int(MAXMEMORY * factor)) for factor in FACTORS]
            for name, workload in workloads.items()}
        deadline = time.monotonic() + 60
        while not all(cache.is_ready() for group in caches.values() for cache in group):
            if time.monotonic() > deadline:
                raise Failure("the clusters did not form")
            time.sleep(0.5)
        client = pool.submit(send_steadily, list(caches.values()), ended)
        try:
            futures.wait([client], WARM_UP_SECONDS)
            yield caches
        finally:
            ended.set()
            client.result()


def real_hit_rates(caches: dict[str, list[Cache]]) -> dict[str, list[float]]:
    before = {cache: (cache.hits, cache.lookups) for group in caches.values() for cache in group}
    time.sleep(TRUTH_SECONDS)
    return {
        name: [(cache.hits - before[cache][0]) / (cache.lookups - before[cache][1]) for cache in group]
        for name, group in caches.items()}


def ask(*command: str) -> str:
    answer = subprocess.run(command, capture_output=True, text=True)
    # Exit statuses 2 and 3 come with a result too.
    if answer.returncode not in (0, 2, 3):
        raise Failure(f"{' '.join(command)} exited with {answer.returncode}: {answer.stderr}")
    return answer.stdout


def measure(rehearse: str, cache: Cache, model: Path) -> None:
    ask(rehearse, "import", f"127.0.0.1:{cache.ports[0]}", "-o", str(model), "--probes", "0",
        "--watch", f"{WATCH_SECONDS}s")


def compare(real: float, forecast: Any) -> tuple[str, bool]:
    """Returns a cell of the table, and whether the real hit rate is near the forecast range."""
    text = f"{100 * forecast['low']:.0f} to {100 * forecast['high']:.0f}"
    if forecast["hitRate"] is not None:
        text = f"{100 * forecast['hitRate']:.1f} ({text}): {100 * (forecast['hitRate'] - real):+.1f}"
    is_near = forecast["low"] - TOLERANCE <= real <= forecast["high"] + TOLERANCE
    return text if is_near else f"{text} MISSED", is_near


def compare_all(rehearse: str, program: str, first_port: int) -> bool:
    """Prints a table, and returns whether all forecasts are near the real hit rates."""
    rows, passed = [], True
    with tempfile.TemporaryDirectory() as folder:
        models = {name: Path(folder, f"cache-{index}") for index, name in enumerate(WORKLOADS)}
        with running(program, WORKLOADS, first_port) as caches, futures.ThreadPoolExecutor(len(caches)) as pool:
            real = real_hit_rates(caches)
            list(pool.map(lambda name: measure(rehearse, caches[name][1], models[name]), caches))
        for name, model in models.items():
            result = json.loads(ask(rehearse, "capacity", str(model), "--runs", "2", "-o", "json"))
            hit_rate = result.get("cache", {}).get("hitRate")
            if hit_rate is None:
                raise Failure(f"{name}: no hit rate is forecast")
            row = {server_name(program): name, "hit rate, %": f"{100 * real[name][1]:.1f}"}
            for title, index in (("half", 0), ("twice", 2)):
                cell, is_near = compare(real[name][index], hit_rate["sizes"][index])
                row |= {f"at {title}": f"{100 * real[name][index]:.1f}", f"forecast for {title} (range): error": cell}
                passed &= is_near
            rows.append(row)
    print_table(rows)
    return passed


def run(rehearse: str, program: str, first_port: int = FIRST_PORT) -> bool:
    try:
        return compare_all(rehearse, program, first_port)
    except Failure as failure:
        print(f"{server_name(program)}, hit rate: MISSED: {failure}", flush=True)
        return False


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rehearse", help="the program to ask")
    parser.add_argument("servers", nargs="+", help="redis-server or valkey-server, 7.0 or later")
    parser.add_argument("--first-port", type=int, default=FIRST_PORT, help="the servers use 100 ports from this one")
    options = parser.parse_args()
    # Exiting this way stops the servers.
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    results = [run(options.rehearse, program, options.first_port) for program in options.servers]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
