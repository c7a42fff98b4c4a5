"""A real master and its replica, with data and a writing client."""
import contextlib
import random
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from servers import TIMEOUT, Connection, ErrorReply, Failure, OutOfMemory, Server

KEY_BYTES = 24
# Values are pieces of this, so that snapshots can't compress them.
NOISE = random.Random(1).randbytes(1 << 20)


class ResyncAborted(Failure):
    pass


@dataclass(frozen=True)
class Workload:
    """Strings of one size, overwritten at random."""
    keys: int
    value_bytes: int
    writes_per_second: int
    has_aof: bool = False

    @property
    def command(self) -> bytes:
        return b"*3\r\n$3\r\nSET\r\n$%d\r\n%%0%dd\r\n$%d\r\n%%b\r\n" % (KEY_BYTES, KEY_BYTES, self.value_bytes)

    @property
    def write_bytes(self) -> int:
        return len(self.command % (0, NOISE[:self.value_bytes]))

    def write(self, connection: Connection, numbers: Sequence[int]) -> None:
        """Sets the keys with these numbers in one pipeline."""
        size, command = self.value_bytes, self.command
        room = len(NOISE) - size
        connection.socket.sendall(b"".join(command % (n, NOISE[n % room:n % room + size]) for n in numbers))
        if connection.replies.read(5 * len(numbers)) != b"+OK\r\n" * len(numbers):
            raise Failure("a write was refused")


class Shard:
    """Starts both servers and fills them. `cleanup` removes them."""

    def __init__(self, cleanup: contextlib.ExitStack, program: str, folder: Path, workload: Workload, buffer: int):
        self.workload = workload
        self.write_error: Exception | None = None
        # The highest anonymous memory of each server in the last resync.
        self.peaks: dict[str, int] = {}
        directives = {
            "cluster-enabled": "yes", "enable-debug-command": "local", "cluster-replica-no-failover": "yes",
            "client-output-buffer-limit": f"replica {buffer} 0 0",
            # Each fork is started by the trial, and does not wait for more replicas.
            "save": '""', "auto-aof-rewrite-percentage": 0, "repl-diskless-sync-delay": 0}
        files = Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir=folder)))
        self.servers = [Server(cleanup, program, files / name, directives) for name in ("master", "replica")]
        self.master, self.replica = self.servers
        self.master.call("CLUSTER", "ADDSLOTSRANGE", 0, 16383)
        self.replica.call("CLUSTER", "MEET", "127.0.0.1", self.master.port, self.master.bus_port)
        master_id = self.master.call("CLUSTER", "MYID")
        self.wait(lambda: master_id in self.replica.call("CLUSTER", "NODES"))
        self.wait(lambda: "cluster_state:ok" in self.master.call("CLUSTER", "INFO"))
        for first in range(0, workload.keys, 1000):
            workload.write(self.master.connection, range(first, min(workload.keys, first + 1000)))
        # As in production, the last snapshot before the forecast is taken under the usual writes.
        with self.writing(workload.writes_per_second):
            self.replica.call("CLUSTER", "REPLICATE", master_id)
            self.wait(self.is_in_sync)

    def configure(self, name: str, value: object) -> None:
        for server in self.servers:
            server.call("CONFIG", "SET", name, value)

    def fill_backlog(self, size: int) -> None:
        """The backlogs of servers that have run for a while are full."""
        self.configure("repl-backlog-size", size)
        for _ in range(size // self.workload.write_bytes // 1000 + 1):
            self.workload.write(self.master.connection, random.choices(range(self.workload.keys), k=1000))
            self.master.call("WAIT", 1, 1000)

    def resync(self, *, restarts_empty: bool) -> None:
        """Forces a full resync. It ends when the replica has caught up and rewritten its AOF."""
        if restarts_empty:
            self.replica.kill()
            for file in self.replica.folder.glob("*.rdb"):
                file.unlink()
            self.wait(lambda: self.master.info()["rdb_bgsave_in_progress"] == "0")
        before, self.peaks = int(self.master.info()["sync_full"]), {}
        if restarts_empty:
            self.replica.start()
        else:
            self.master.call("DEBUG", "CHANGE-REPL-ID")
            self.master.call("CLIENT", "KILL", "TYPE", "replica")

        def is_done() -> bool:
            attempts = int(self.master.info()["sync_full"]) - before
            if attempts > 1:
                self.check_memory()
                raise ResyncAborted("the full resync started again")
            return attempts == 1 and self.is_in_sync()

        self.wait(is_done)

    def is_in_sync(self) -> bool:
        master, replica = self.master.info(), self.replica.info()
        return (
            replica.get("master_link_status") == "up" and replica["master_replid"] == master["master_replid"]
            and int(replica["slave_repl_offset"]) >= int(master["master_repl_offset"])
            and all(info["aof_rewrite_in_progress"] == info["aof_rewrite_scheduled"] == "0"
                    for info in (master, replica)))

    def wait(self, condition: Callable[[], bool]) -> None:
        deadline = time.monotonic() + TIMEOUT
        try:
            while not condition():
                self.check_memory()
                if self.write_error:
                    raise self.write_error
                if time.monotonic() > deadline:
                    raise Failure(f"not finished after {TIMEOUT} s")
                time.sleep(0.05)
        except (ErrorReply, OSError):
            self.check_memory()
            raise
        self.check_memory()

    def check_memory(self) -> None:
        for server in self.servers:
            self.peaks[server.name] = max(self.peaks.get(server.name, 0), server.cgroup.anonymous_bytes())
            if server.cgroup.oom_kills():
                raise OutOfMemory(f"the {server.name} was OOM-killed")

    @contextlib.contextmanager
    def writing(self, rate: float) -> Iterator[None]:
        ended = threading.Event()
        thread = threading.Thread(target=self.write_steadily, args=(rate, ended))
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    def write_steadily(self, rate: float, ended: threading.Event) -> None:
        """Keeps the planned rate: writes that a pause of the master has delayed are sent afterwards."""
        start, sent = time.monotonic(), 0
        try:
            with contextlib.closing(Connection(self.master.port)) as connection:
                while not ended.wait(0.01):
                    while not ended.is_set() and (due := int((time.monotonic() - start) * rate) - sent) > rate / 200:
                        count = min(due, 500)
                        self.workload.write(connection, random.choices(range(self.workload.keys), k=count))
                        sent += count
        except (Failure, OSError) as error:
            self.write_error = error
