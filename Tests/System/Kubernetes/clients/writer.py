"""Writes with redis-py or valkey-py. README.md describes the arguments and the output."""

import os
import random
import sys
import threading
import time
from pathlib import Path
from typing import NoReturn

from redis import RedisCluster
from valkey import ValkeyCluster

Client = RedisCluster | ValkeyCluster


def advised_redis_py(host: str, password: str) -> RedisCluster:
    # BEGIN advised redis-py
    client = RedisCluster(
        host=host, port=6379, password=password,
        socket_timeout=1, socket_connect_timeout=1, dynamic_startup_nodes=False,
    )
    # END advised
    return client


def advised_valkey_py(host: str, password: str) -> ValkeyCluster:
    # BEGIN advised valkey-py
    client = ValkeyCluster(
        host=host, port=6379, password=password,
        socket_timeout=1, socket_connect_timeout=1, dynamic_startup_nodes=False,
    )
    # END advised
    return client


def connect(library: str, settings: str, host: str) -> Client:
    password = os.environ["REDISCLI_AUTH"]
    if settings == "advised":
        return {"redis-py": advised_redis_py, "valkey-py": advised_valkey_py}[library](host, password)
    return {"redis-py": RedisCluster, "valkey-py": ValkeyCluster}[library](host=host, port=6379, password=password)


def report(line: str) -> None:
    """Uses one system call, so that the lines of different threads don't mix."""
    os.write(sys.stdout.fileno(), f"{line}\n".encode())


def now() -> int:
    return time.time_ns() // 1_000_000


def write_forever(client: Client, label: str, keys: list[str], delay: int, pause: int) -> NoReturn:
    report(f"{label} {now()} {now()} connected")
    time.sleep(delay / 1000)
    while True:
        start, outcome = now(), "ok"
        try:
            client.set(random.choice(keys), "1")
        except Exception as error:
            outcome = repr(error)
        report(f"{label} {start} {now()} {outcome}")
        time.sleep(pause / 1000)


def main(host: str, keys_file: str, *names: str) -> None:
    shards = [line.split() for line in Path(keys_file).read_text().splitlines()]
    for name in names:
        library, settings, pause, phase = name.split(":")
        client = connect(library, settings, host)
        for keys in shards:
            client.set(keys[0], "1")
        for shard, keys in enumerate(shards):
            delay = (int(phase) + int(pause) * shard // len(shards)) % int(pause)
            threading.Thread(target=write_forever, args=(client, f"{name} {shard}", keys, delay, int(pause))).start()
    threading.Event().wait()


if __name__ == "__main__":
    main(*sys.argv[1:])
