"""The workloads of the resync trials.

At factor 1, a shard has a snapshot of about 16 MB and a replication stream of about 200 kB/s. The factor multiplies
keys, reads and writes, as a breaking point does. Values are random bytes, and writes don't change the dataset's size.
"""
from collections.abc import Iterator, Mapping
from random import randbytes, randrange

from cluster import Command
from servers import Connection
from traffic import key


class Strings:
    """One shard's strings, overwritten at random. The other workloads are variations of it."""
    KEYS, WRITES_PER_SECOND, VALUE_BYTES = 16_000, 190, 1000
    DIRECTIVES: Mapping[str, str] = {}

    def __init__(self, shard: int, factor: float):
        self.shard, self.factor = shard, factor
        self.keys = round(self.KEYS * factor)
        self.write_rate = self.WRITES_PER_SECOND * factor
        self.read_rate = 20 * factor

    def create(self, name: bytes) -> Iterator[Command]:
        yield self.write(name)

    def write(self, name: bytes) -> Command:
        return "SET", name, randbytes(self.VALUE_BYTES)

    def dataset(self) -> Iterator[Command]:
        for number in range(self.keys):
            yield from self.create(key(self.shard, number))

    def random_key(self) -> bytes:
        return key(self.shard, randrange(self.keys))

    def send_writes(self, client: Connection, count: int) -> None:
        client.pipeline([self.write(self.random_key()) for _ in range(count)])

    def send_reads(self, client: Connection, count: int) -> None:
        client.pipeline([("EXISTS", self.random_key()) for _ in range(count)])


class Hashes(Strings):
    """Hashes of 20 fields, encoded as listpacks."""
    KEYS, WRITES_PER_SECOND = 12_000, 230

    def create(self, name: bytes) -> Iterator[Command]:
        yield self.write(name, fields=20)

    def write(self, name: bytes, fields: int = 10) -> Command:
        return "HSET", name, *(word for field in range(fields) for word in (b"field%d" % field, randbytes(60)))


class SortedSets(Strings):
    """Sorted sets of 1,000 members, encoded as skip lists. A write changes ten scores."""
    KEYS, WRITES_PER_SECOND = 145, 160
    MEMBERS = [randbytes(100) for _ in range(1000)]

    def create(self, name: bytes) -> Iterator[Command]:
        for first in range(0, len(self.MEMBERS), 50):
            yield self.add(name, first, 50)

    def write(self, name: bytes) -> Command:
        return self.add(name, randrange(len(self.MEMBERS) - 10), 10)

    def add(self, name: bytes, first: int, count: int) -> Command:
        members = self.MEMBERS[first:first + count]
        return "ZADD", name, *(word for member in members for word in (randrange(10**6), member))


class Streams(Strings):
    """A few capped streams."""
    KEYS, WRITES_PER_SECOND, ENTRIES = 40, 180, 400

    def create(self, name: bytes) -> Iterator[Command]:
        for _ in range(self.ENTRIES):
            yield self.write(name)

    def write(self, name: bytes) -> Command:
        return "XADD", name, "MAXLEN", self.ENTRIES, "*", "event", randbytes(self.VALUE_BYTES)


class BigKey(Strings):
    """Small strings. The second shard also has a list that is six times their size, and grows with the factor."""
    KEYS, WRITES_PER_SECOND, VALUE_BYTES = 10_000, 800, 200

    def dataset(self) -> Iterator[Command]:
        yield from super().dataset()
        if self.shard == 1:
            for _ in range(round(14_000 * self.factor)):
                yield "RPUSH", key(self.shard, self.keys), randbytes(1000)


class Batches(Strings):
    """A few MSETs a second. KEYS counts groups of 50 keys."""
    KEYS, WRITES_PER_SECOND = 320, 4

    def create(self, name: bytes) -> Iterator[Command]:
        for member in self.group(name):
            yield super().write(member)

    def write(self, name: bytes) -> Command:
        return "MSET", *(word for member in self.group(name) for word in (member, randbytes(self.VALUE_BYTES)))

    def group(self, name: bytes) -> list[bytes]:
        return [b"%b:%02d" % (name, number) for number in range(50)]


class Uneven(Strings):
    """The first shard has the most keys, and the second the most writes. Reads even out the request rates."""

    def __init__(self, shard: int, factor: float):
        super().__init__(shard, factor)
        self.keys = round(self.keys * (2, 0.75, 0.5)[shard])
        self.write_rate *= (0.3, 1.3, 0.3)[shard]
        self.read_rate *= (10, 1, 10)[shard]


class FullCache(Strings):
    """Each write adds a key with a TTL, and evicts another. The cache is full at any factor."""
    DIRECTIVES = {"maxmemory": "20mb", "maxmemory-policy": "allkeys-lru"}

    def __init__(self, shard: int, factor: float):
        super().__init__(shard, factor)
        self.keys = 22_000

    def random_key(self) -> bytes:
        return key(self.shard, randrange(10**9))

    def write(self, name: bytes) -> Command:
        return *super().write(name), "EX", 3600


WORKLOADS: dict[str, type[Strings]] = {
    "hashes": Hashes, "sorted-sets": SortedSets, "streams": Streams, "big-key": BigKey, "batches": Batches,
    "uneven": Uneven, "cache": FullCache,
}
