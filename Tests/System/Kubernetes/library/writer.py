"""The application of the Kubernetes test.

  writer.py write LOG SELECTOR TLS  writes to each shard 20 times a second, and logs every acknowledged write
  writer.py downtime LOG FROM TO    prints the seconds in which some shard took no writes
  writer.py fill COUNT RANGE...     prints a SET for each of COUNT keys that is in these slots, for redis-cli --pipe

SELECTOR selects the pods. TLS is a folder with tls.crt and tls.key, or empty. Any password is in REDISCLI_AUTH.
A line of the log is "TIME KEY NUMBER": NUMBER was added to the set KEY.
"""
import binascii
import itertools
import os
import random
import socket
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Iterator

# Slots 3300, 7365 and 15495: one in each third.
KEYS = ["b", "c", "a", *os.environ.get("MORE_KEYS", "").split()]
INTERVAL = 0.05
# A write to the address of a deleted pod takes this long to fail, which adds to the gap.
TIMEOUT = float(os.environ.get("WRITER_TIMEOUT", "0.5"))
SHORTEST_OUTAGE = 0.25


class Connection:
    def __init__(self, address, tls):
        self.socket = socket.create_connection((address, 6379), TIMEOUT)
        if tls:
            self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.socket = tls.wrap_socket(self.socket, server_hostname="cache")
        self.replies = self.socket.makefile("rb")
        if os.environ["REDISCLI_AUTH"]:
            self.call("AUTH", os.environ["REDISCLI_AUTH"])

    def call(self, *words):
        """Returns the reply, which must be a single line."""
        request = f"*{len(words)}\r\n" + "".join(f"${len(word.encode())}\r\n{word}\r\n" for word in words)
        self.socket.sendall(request.encode())
        return self.replies.readline().decode().strip()


def write_forever(key, addresses, tls, log):
    connection = redirect = None
    for number in itertools.count():
        try:
            connection = connection or Connection(redirect or random.choice(list(addresses.values())), tls)
            reply = connection.call("SADD", key, str(number))
            if reply.startswith("-ASK"):
                target = Connection(reply.split()[2].rpartition(":")[0], tls)
                target.call("ASKING")
                reply = target.call("SADD", key, str(number))
        except OSError:
            reply = ""
        was_redirected = redirect is not None
        redirect = reply.split()[2].rpartition(":")[0] if reply.startswith("-MOVED") else None
        if reply.startswith(":"):
            os.write(log, f"{time.time():.3f} {key} {number}\n".encode())
        else:
            connection = None
        if was_redirected or not redirect:
            time.sleep(INTERVAL)


def follow(command: list[str]) -> Iterator[str]:
    """Yields the lines of a kubectl watch. The API server ends each watch after 30 to 60 minutes."""
    while True:
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as watch:
            yield from watch.stdout
        time.sleep(1)


def write(path, selector, certificates):
    tls = None
    if certificates:
        tls = ssl.create_default_context(cafile=f"{certificates}/tls.crt")
        tls.load_cert_chain(f"{certificates}/tls.crt", f"{certificates}/tls.key")
    log = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    template = '{.metadata.name} {.status.podIP}{"\\n"}'
    command = ["kubectl", "get", "pods", "-n", "shop", "-l", selector, "--watch", "-o", f"jsonpath={template}"]
    addresses = {}
    writers = [threading.Thread(target=write_forever, args=(key, addresses, tls, log), daemon=True) for key in KEYS]
    for line in follow(command):
        pod, *address = line.split()
        if address:
            addresses[pod] = address[0]
            while writers:
                writers.pop().start()


def downtime(path, start, end):
    times = {key: [start] for key in KEYS}
    with open(path) as log:
        for moment, key, _ in map(str.split, log):
            if start < float(moment) < end:
                times[key].append(float(moment))
    gaps = [gap for moments in times.values() for gap in itertools.pairwise(moments + [end])]
    total, counted_until = 0.0, start
    for begin, finish in sorted(gaps):
        if finish - begin >= SHORTEST_OUTAGE and finish > counted_until:
            total += finish - max(begin, counted_until)
            counted_until = finish
    return total


def fill(count: int, ranges: list[str]) -> None:
    ends = [text.split("-") for text in ranges]
    slots = {slot for end in ends for slot in range(int(end[0]), int(end[-1]) + 1)}
    for number in range(count):
        key = b"key:%020d" % number
        if binascii.crc_hqx(key, 0) % 16384 in slots:
            sys.stdout.buffer.write(b"*3\r\n$3\r\nSET\r\n$24\r\n%s\r\n$100\r\n%s\r\n" % (key, random.randbytes(100)))


if sys.argv[1] == "write":
    write(*sys.argv[2:])
elif sys.argv[1] == "fill":
    fill(int(sys.argv[2]), sys.argv[3:])
else:
    print(f"{downtime(sys.argv[2], float(sys.argv[3]), float(sys.argv[4])):.1f}")
