"""A client that sends GETs and a few slow commands at random times, and measures the latency from those times."""
import collections
import random
import select
import socket
import time

from servers import Server, encode

GETS_PER_SECOND = 1000
SLOW_CALLS_PER_SECOND = 10
MEMBERS = 60_000


def add_sets(server: Server) -> None:
    for key in ("{s}a", "{s}b"):
        for first in range(0, MEMBERS, 1000):
            server.call("SADD", key, *(f"member{n}" for n in range(first, first + 1000)))


def p99_seconds(port: int, factor: float, seconds: float) -> float:
    """Each reply is one line. The client does not wait for it before it sends the next request."""
    generator = random.Random(1)
    commands = [encode("GET", "missing"), encode("SINTERCARD", 2, "{s}a", "{s}b")]
    rates = [GETS_PER_SECOND * factor, SLOW_CALLS_PER_SECOND * factor]
    pending: collections.deque[float] = collections.deque()
    latencies: list[float] = []
    with socket.create_connection(("127.0.0.1", port)) as link:
        link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        due = time.monotonic()
        end = due + seconds
        while due < end or pending:
            while due < end and due <= time.monotonic():
                link.sendall(generator.choices(commands, rates)[0])
                pending.append(due)
                due += generator.expovariate(sum(rates))
            if select.select([link], [], [], max(0, due - time.monotonic()))[0]:
                replies = link.recv(1 << 16)
                if not replies:
                    raise ConnectionError("the server closed the connection")
                now = time.monotonic()
                latencies += [now - pending.popleft() for _ in range(replies.count(b"\n"))]
    return sorted(latencies)[int(0.99 * len(latencies))]
