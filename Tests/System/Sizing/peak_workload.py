"""A drawn workload on the first shard: steady writes, forks, and for odd seeds a recurring job."""
import contextlib
import itertools
import random
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from cluster import Command
from network import MASTERS, PORT
from servers import Connection, encode
from traffic import key

JOBS = ("rewrite", "export", "staging")


def batches(commands: Iterable[Command]) -> Iterator[list[Command]]:
    remaining = iter(commands)
    while batch := list(itertools.islice(remaining, 100)):
        yield batch


@dataclass
class PeakWorkload:
    keys: int
    value_bytes: int
    write_rate: float
    # The fraction of the keys that the steady writes go to.
    spread: float
    has_aof: bool
    # The time that a slow disk adds to each fork.
    fork_seconds: float
    # One of JOBS, and its size as a fraction of the keys.
    job: str | None
    job_size: float
    chance: random.Random

    @classmethod
    def draw(cls, seed: int) -> "PeakWorkload":
        chance = random.Random(seed)
        value_bytes = int(4000 * 8 ** chance.random())
        return cls(
            keys=int(chance.uniform(140e6, 220e6) / value_bytes), value_bytes=value_bytes,
            write_rate=50e3 * 40 ** chance.random() / value_bytes, spread=chance.choice([1, 1, 0.1, 0.01]),
            has_aof=chance.random() < 0.4, fork_seconds=chance.uniform(0, 5),
            job=JOBS[seed // 2 % len(JOBS)] if seed % 2 else None, job_size=chance.uniform(0.3, 1), chance=chance)

    def __post_init__(self) -> None:
        self.value = self.chance.randbytes(self.value_bytes)
        self.writer = random.Random(self.chance.random())

    def __str__(self) -> str:
        load = f"{self.write_rate * self.value_bytes / 1e6:.2f} MB/s to {self.spread:.0%}"
        job = f"{self.job} of {self.job_size:.0%}" if self.job else "steady"
        return f"{self.keys * self.value_bytes / 1e6:.0f} MB, {load}, {'AOF' if self.has_aof else 'RDB'}, {job}"

    def sets(self, numbers: Iterable[int]) -> Iterator[Command]:
        return (("SET", key(0, number), self.value) for number in numbers)

    def send_writes(self, client: Connection, count: int) -> None:
        written = max(1, int(self.spread * self.keys))
        for batch in batches(self.sets(self.writer.randrange(written) for _ in range(count))):
            client.pipeline(batch)

    def run_job(self, count: int) -> None:
        """Overwrites keys, reads them with a slow client, or adds keys for two seconds."""
        with contextlib.closing(Connection(PORT, MASTERS[0])) as client:
            if self.job == "export":
                client.socket.sendall(b"".join(encode("GET", key(0, number)) for number in range(count)))
                time.sleep(2)
                for _ in range(count):
                    client.reply()
                return
            numbers = range(count) if self.job == "rewrite" else range(self.keys, self.keys + count)
            for batch in batches(self.sets(numbers)):
                client.pipeline(batch)
            if self.job == "staging":
                time.sleep(2)
                for batch in batches(("DEL", key(0, number)) for number in numbers):
                    client.pipeline(batch)
