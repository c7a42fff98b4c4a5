"""Clients that keep a steady rate, and keys that belong to a given shard."""
import binascii
import contextlib
import functools
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

from cluster import SLOTS
from network import MASTERS, PORT
from servers import Connection


@functools.cache
def hash_tags(shard: int) -> list[bytes]:
    tags = (b"%05d" % number for number in range(50_000))
    return [tag for tag in tags if binascii.crc_hqx(tag, 0) % 16384 in SLOTS[shard]]


def key(shard: int, number: int) -> bytes:
    """The keys are spread over the shard's slots. A suffix does not change the slot."""
    tags = hash_tags(shard)
    return b"{%b}:%09d" % (tags[number % len(tags)], number)


@contextlib.contextmanager
def steady(shard: int, rate: float, send: Callable[[Connection, int], object]) -> Iterator[None]:
    """Calls `send` with the number of requests that are due, so delayed requests are sent afterwards."""
    ended = threading.Event()

    def run() -> None:
        with contextlib.closing(Connection(PORT, MASTERS[shard])) as client:
            start, sent = time.monotonic(), 0
            while not ended.wait(0.05):
                due = int((time.monotonic() - start) * rate)
                send(client, due - sent)
                sent = due

    with ThreadPoolExecutor() as pool:
        running = pool.submit(run)
        try:
            yield
        finally:
            ended.set()
            running.result()
