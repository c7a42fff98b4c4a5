"""A real server in a memory cgroup of its own, and a minimal client."""
import contextlib
import errno
import os
import re
import signal
import socket
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

TIMEOUT = 120


class Failure(Exception):
    """The servers did not get through the trial. The text says why."""


class OutOfMemory(Failure):
    pass


class ErrorReply(Exception):
    pass


def server_name(program: str) -> str:
    """Returns a name such as "Redis 7.0"."""
    version = subprocess.run([program, "--version"], check=True, capture_output=True, text=True).stdout
    return " ".join(re.findall(r"(\w+) server v=(\d+\.\d+)", version)[0])


def encode(*words):
    words = [word if isinstance(word, bytes) else str(word).encode() for word in words]
    return b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%b\r\n" % (len(word), word) for word in words)


class Connection:
    def __init__(self, port: int, host: str = "127.0.0.1"):
        self.socket = socket.create_connection((host, port), TIMEOUT)
        self.replies = self.socket.makefile("rb")

    def call(self, *words: object) -> Any:
        self.socket.sendall(encode(*words))
        return self.reply()

    def pipeline(self, commands: Sequence[Sequence[object]]) -> list[Any]:
        self.socket.sendall(b"".join(encode(*command) for command in commands))
        return [self.reply() for _ in commands]

    def info(self) -> dict[str, str]:
        return dict(line.split(":", 1) for line in self.call("INFO").splitlines() if ":" in line)

    def reply(self) -> Any:
        """Returns text, a list of replies, or None."""
        line = self.replies.readline()
        if not line:
            raise ConnectionError("the server closed the connection")
        if line.startswith(b"-"):
            raise ErrorReply(line[1:].decode().strip())
        if line.startswith(b"*"):
            return [self.reply() for _ in range(int(line[1:]))]
        if line.startswith(b"$-1"):
            return None
        if line.startswith(b"$"):
            return self.replies.read(int(line[1:]) + 2)[:-2].decode("latin-1")
        return line[1:].decode().strip()

    def close(self):
        self.replies.close()
        self.socket.close()


def own_cgroup():
    """Returns the folder of this process's memory cgroup (version 1), or None."""
    for line in Path("/proc/self/cgroup").read_text().splitlines():
        _, controllers, path = line.split(":", 2)
        if "memory" in controllers.split(","):
            return Path("/sys/fs/cgroup/memory" + path)
    return None


class Cgroup:
    """A memory limit without swap. It is created below the caller's cgroup, so the caller's limits still apply."""

    def __init__(self, name):
        self.folder = own_cgroup() / f"rehearse-sizing-{os.getpid()}-{name}"
        self.folder.mkdir()
        (self.folder / "memory.swappiness").write_text("0")

    def set_limit(self, limit):
        try:
            (self.folder / "memory.limit_in_bytes").write_text(str(int(limit)))
        except OSError as error:
            if error.errno != errno.EBUSY:
                raise
            raise OutOfMemory("the server already uses more") from error

    def counters(self, file):
        return {name: int(value) for name, value in map(str.split, (self.folder / file).read_text().splitlines())}

    def anonymous_bytes(self):
        """The memory of the server and its child that the kernel can't reclaim. Shared pages count once."""
        return self.counters("memory.stat")["rss"]

    def oom_kills(self):
        return self.counters("memory.oom_control")["oom_kill"]

    def remove(self):
        while (self.folder / "cgroup.procs").read_text():
            time.sleep(0.05)
        self.folder.rmdir()


def free_ports(count):
    listeners = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [listener.getsockname()[1] for listener in listeners]
    for listener in listeners:
        listener.close()
    return ports


class Server:
    """Starts the server, and registers its removal with the ExitStack `cleanup`."""

    def __init__(self, cleanup, program, folder, directives):
        self.name, self.folder, self.program = folder.name, folder, program
        self.port, self.bus_port = free_ports(2)
        folder.mkdir()
        directives = {
            "bind": "127.0.0.1", "port": self.port, "cluster-port": self.bus_port, "logfile": "log", **directives}
        (folder / "redis.conf").write_text("".join(f"{name} {value}\n" for name, value in directives.items()))
        self.cgroup = Cgroup(self.name)
        cleanup.callback(self.cgroup.remove)
        self.connection = None
        cleanup.callback(self.kill)
        self.start()

    def start(self):
        enter = 'echo $$ >"$1/cgroup.procs" && exec "$2" redis.conf'
        self.process = subprocess.Popen(
            ["sh", "-c", enter, "sh", self.cgroup.folder, self.program], cwd=self.folder, start_new_session=True)
        self.connection = self.connect()

    def connect(self):
        while self.process.poll() is None:
            try:
                return Connection(self.port)
            except ConnectionRefusedError:
                time.sleep(0.05)
        raise RuntimeError(f"the {self.name} exited with status {self.process.returncode} at its start")

    def call(self, *words):
        return self.connection.call(*words)

    def info(self):
        return self.connection.info()

    def kill(self):
        """Kills the server and its child, which share a process group."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        if self.connection:
            self.connection.close()
