"""One trial: a master and its replica go through a snapshot, an AOF rewrite and a full resync under writes."""
import contextlib
import random
import tempfile
import threading
import time
from dataclasses import dataclass, field
from pathlib import Path

from servers import TIMEOUT, Connection, ErrorReply, Failure, Server

KEY_BYTES = 24
# Values are pieces of this, so that snapshots can't compress them.
NOISE = random.Random(1).randbytes(1 << 20)


@dataclass(frozen=True)
class Workload:
    """Strings of one size, overwritten at random."""
    keys: int
    value_bytes: int
    writes_per_second: int

    def write(self, connection, numbers):
        """Sets the keys with these numbers in one pipeline."""
        size = self.value_bytes
        command = b"*3\r\n$3\r\nSET\r\n$%d\r\n%%0%dd\r\n$%d\r\n%%b\r\n" % (KEY_BYTES, KEY_BYTES, size)
        room = len(NOISE) - size
        connection.socket.sendall(b"".join(command % (n, NOISE[n % room:n % room + size]) for n in numbers))
        for _ in numbers:
            if (reply := connection.replies.readline()) != b"+OK\r\n":
                raise Failure(f"write refused: {reply.decode().strip() or 'connection closed'}")


@dataclass(frozen=True)
class Sizes:
    """In bytes."""
    limit: int
    maxmemory: int
    backlog: int
    replica_buffer: int


@dataclass
class Outcome:
    failure: str | None = None
    # The peak of anonymous memory by (server, step).
    peaks: dict = field(default_factory=dict)
    # The speeds of the snapshot and of the replica's loading, in bytes of the snapshot per second.
    snapshot_rate: float | None = None
    load_rate: float | None = None
    # The result of the trial's `inspect` function.
    inspected: object = None


class Trial:
    def __init__(self, program, workload, sizes):
        self.program, self.workload, self.sizes = program, workload, sizes
        self.outcome = Outcome()
        self.step = "fill"
        self.ended = threading.Event()
        self.write_error = None

    def run(self, folder, inspect=None):
        """Returns the Outcome. `inspect` is called at the end, under writes, with the master's port and the Outcome."""
        with contextlib.ExitStack() as cleanup:
            files = Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir=folder)))
            self.servers = [
                Server(cleanup, self.program, files / name, self.sizes.limit, self.directives())
                for name in ("master", "replica")]
            self.master, self.replica = self.servers
            self.in_background(cleanup, self.sample_memory)
            try:
                self.join()
                self.fill()
                self.in_background(cleanup, self.write_steadily)
                self.measure("steady", lambda: time.sleep(1))
                self.measure("snapshot", self.snapshot)
                self.measure("AOF rewrite", self.rewrite)
                self.measure("full resync", self.resync)
                if inspect:
                    self.outcome.inspected = inspect(self.master.port, self.outcome)
            except (Failure, ErrorReply, OSError) as error:
                self.outcome.failure = f"{self.oom_kill() or error} ({self.step})"
        return self.outcome

    def directives(self):
        buffer = self.sizes.replica_buffer
        return {
            "cluster-enabled": "yes", "appendonly": "yes", "enable-debug-command": "local",
            "maxmemory": self.sizes.maxmemory, "repl-backlog-size": self.sizes.backlog,
            "client-output-buffer-limit": f"replica {buffer} {buffer} 60",
            # The trial starts each fork itself, and does not wait for more replicas.
            "save": '""', "auto-aof-rewrite-percentage": 0, "repl-diskless-sync-delay": 0}

    # Steps

    def join(self):
        self.master.call("CLUSTER", "ADDSLOTSRANGE", 0, 16383)
        self.replica.call("CLUSTER", "MEET", "127.0.0.1", self.master.port, self.master.bus_port)
        master_id = self.master.call("CLUSTER", "MYID")
        self.wait(lambda: master_id in self.replica.call("CLUSTER", "NODES"))
        self.replica.call("CLUSTER", "REPLICATE", master_id)
        self.wait(lambda: self.is_in_sync() and "cluster_state:ok" in self.master.call("CLUSTER", "INFO"))

    def fill(self):
        """Writes every key, and goes on until both backlogs are full, as they are on servers that have run a while."""
        keys = self.workload.keys
        batch = max(1, 200_000 // self.workload.value_bytes)
        for first in range(0, keys, batch):
            self.write_replicated(range(first, min(keys, first + batch)))
        while int(self.master.info()["master_repl_offset"]) < self.sizes.backlog:
            self.write_replicated(random.choices(range(keys), k=batch))

    def write_replicated(self, numbers):
        self.workload.write(self.master.connection, numbers)
        self.wait(lambda: self.master.call("WAIT", 1, 1000) == "1")

    def snapshot(self):
        start = time.monotonic()
        self.fork("BGSAVE", "rdb_bgsave_in_progress", "rdb_last_bgsave_status")
        self.snapshot_bytes = (self.master.folder / "dump.rdb").stat().st_size
        self.outcome.snapshot_rate = self.snapshot_bytes / (time.monotonic() - start)

    def rewrite(self):
        self.fork("BGREWRITEAOF", "aof_rewrite_in_progress", "aof_last_bgrewrite_status")

    def fork(self, command, in_progress, status):
        self.master.call(command)
        self.wait(lambda: self.master.info()[in_progress] == "0")
        if self.master.info()[status] != "ok":
            raise Failure(f"{command} failed")

    def resync(self):
        """The replica still has its old dataset. The step ends when it has caught up and rewritten its AOF."""
        before = int(self.master.info()["sync_full"])
        self.master.call("DEBUG", "CHANGE-REPL-ID")
        self.master.call("CLIENT", "KILL", "TYPE", "replica")

        def is_done():
            attempts = int(self.master.info()["sync_full"]) - before
            if attempts > 1:
                raise Failure("the full resync started again")
            return attempts == 1 and self.is_in_sync()

        self.wait(is_done)
        if int(self.replica.call("DBSIZE")) != self.workload.keys:
            raise Failure("the replica lacks keys")
        loading = self.replica.logged_at("Done loading RDB") - self.replica.logged_at("Loading RDB produced")
        self.outcome.load_rate = self.snapshot_bytes / loading.total_seconds()

    def is_in_sync(self):
        master, replica = self.master.info(), self.replica.info()
        return (
            replica.get("master_link_status") == "up" and replica["master_replid"] == master["master_replid"]
            and int(replica["slave_repl_offset"]) >= int(master["master_repl_offset"])
            and replica["aof_enabled"] == "1"
            and replica["aof_rewrite_in_progress"] == replica["aof_rewrite_scheduled"] == "0")

    # Measurement

    def measure(self, step, action):
        self.step = step
        action()
        self.check()

    def wait(self, condition):
        deadline = time.monotonic() + TIMEOUT
        while not condition():
            self.check()
            if time.monotonic() > deadline:
                raise Failure(f"not finished after {TIMEOUT} s")
            time.sleep(0.05)

    def check(self):
        if problem := self.oom_kill() or self.write_error:
            raise Failure(problem)

    def oom_kill(self):
        return next((f"{server.name} OOM-killed" for server in self.servers if server.cgroup.oom_kills()), None)

    def in_background(self, cleanup, function):
        thread = threading.Thread(target=function)
        thread.start()
        cleanup.callback(thread.join)
        cleanup.callback(self.ended.set)

    def sample_memory(self):
        peaks = self.outcome.peaks
        while not self.ended.wait(0.02):
            for server in self.servers:
                key = (server.name, self.step)
                peaks[key] = max(peaks.get(key, 0), server.cgroup.anonymous_bytes())

    def write_steadily(self):
        """Keeps the planned rate: writes that a pause of the master has delayed are sent afterwards."""
        rate = self.workload.writes_per_second
        start, sent = time.monotonic(), 0
        try:
            with contextlib.closing(Connection(self.master.port)) as connection:
                while not self.ended.wait(0.01):
                    while not self.ended.is_set() and (due := int((time.monotonic() - start) * rate) - sent) > 10:
                        count = min(due, 500)
                        self.workload.write(connection, random.choices(range(self.workload.keys), k=count))
                        sent += count
        except (Failure, OSError) as error:
            self.write_error = str(error)
