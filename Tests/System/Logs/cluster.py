"""Six real servers and an independent writer. Server N + 3 is the replica of server N."""
import contextlib
import itertools
import os
import socket
import subprocess
import threading
import time
from collections.abc import Callable
from pathlib import Path

KEYS = ["b", "c", "a"]
SLOTS = [range(5461), range(5461, 10923), range(10923, 16384)]
SHORTEST_GAP = 0.2


def address(server: int) -> str:
    return f"127.0.0.{10 + server}"


class Connection:
    def __init__(self, server: int, timeout: float) -> None:
        self.socket = socket.create_connection((address(server), 6379), timeout, ("127.0.0.1", 0))
        self.replies = self.socket.makefile("rb")

    def call(self, *words: object) -> str:
        request = f"*{len(words)}\r\n" + "".join(f"${len(str(word))}\r\n{word}\r\n" for word in words)
        self.socket.sendall(request.encode())
        line = self.replies.readline().decode()
        if not line:
            raise ConnectionResetError
        return self.replies.read(int(line[1:]) + 2).decode().strip() if line[0] == "$" else line.strip()


def call(server: int, *words: object) -> str:
    with contextlib.suppress(OSError):
        return Connection(server, 5).call(*words)
    return ""


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.time() + 90
    while not condition():
        if time.time() > deadline:
            raise TimeoutError
        time.sleep(0.2)


class Cluster:
    def __init__(self, program: str, folder: Path, data: Path, timeout: int, options: list[str]) -> None:
        self.program, self.folder, self.data, self.timeout, self.options = program, folder, data, timeout, options
        self.version = subprocess.check_output([program, "--version"], text=True)
        self.processes: dict[int, subprocess.Popen] = {}
        self.acknowledged: list[list[float]] = [[], [], []]

    def start(self, server: int) -> None:
        directory = self.data / str(server)
        directory.mkdir(exist_ok=True)
        command = [self.program, "--bind", address(server), "--cluster-enabled", "yes", "--appendonly", "yes",
                   "--cluster-node-timeout", str(self.timeout * 1000), "--repl-diskless-sync-delay", "0",
                   "--protected-mode", "no", "--logfile", str(self.folder / f"cache-{server}.log"), *self.options]
        if "v=6." not in self.version:
            command += ["--bind-source-addr", address(server), "--enable-debug-command", "yes"]
        environment = os.environ | {"LD_PRELOAD": str(self.folder.parent / "stalled_disk.so")}
        self.processes[server] = subprocess.Popen(command, cwd=directory, env=environment)

    def form(self) -> None:
        for server in range(6):
            self.start(server)
        wait_until(lambda: all(call(server, "PING") for server in range(6)))
        for server in range(6):
            call(server, "CLUSTER", "SET-CONFIG-EPOCH", server + 1)
        for server in range(3):
            call(server, "CLUSTER", "ADDSLOTS", *SLOTS[server])
        for first, second in itertools.combinations(range(6), 2):
            call(first, "CLUSTER", "MEET", address(second), 6379)
        for shard in range(3):
            wait_until(lambda n=shard: call(n + 3, "CLUSTER", "REPLICATE", call(n, "CLUSTER", "MYID")) == "+OK")
        wait_until(lambda: all(call(server, "CLUSTER", "NODES").count("slave") == 3 for server in range(6)))
        wait_until(lambda: all("link_status:up" in call(server, "INFO") for server in range(3, 6)))
        for server in range(6):
            threading.Thread(target=self.write_forever, args=[server], daemon=True).start()
        wait_until(lambda: all(self.acknowledged))

    def write_forever(self, server: int) -> None:
        """Each server has its own writer, so that a hung server does not delay the writes to its replica."""
        connection = None
        while True:
            try:
                connection = connection or Connection(server, 0.3)
                if connection.call("INCR", KEYS[server % 3]).startswith(":"):
                    self.acknowledged[server % 3].append(time.time())
            except OSError:
                connection = None
            time.sleep(0.05)

    def gaps(self, start: float, end: float) -> list[list[float]]:
        """The periods in which some shard acknowledged no write."""
        shards = [[start, *sorted(moment for moment in times if start < moment < end), end]
                  for times in self.acknowledged]
        merged: list[list[float]] = []
        for first, last in sorted(pair for times in shards for pair in itertools.pairwise(times)):
            if last - first < SHORTEST_GAP:
                continue
            if merged and first <= merged[-1][1]:
                merged[-1][1] = max(merged[-1][1], last)
            else:
                merged.append([first, last])
        return merged
