"""A real cluster of three masters and three replicas."""
import contextlib
import itertools
import os
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

from network import MASTERS, PORT, REPLICAS
from servers import TIMEOUT, Connection, Failure

Command = tuple[object, ...]
SLOTS = [range(0, 5461), range(5461, 10923), range(10923, 16384)]
SHARDS = range(len(SLOTS))
DIRECTIVES = {
    "cluster-enabled": "yes", "cluster-node-timeout": "5000", "protected-mode": "no", "save": '""',
    "repl-diskless-sync-delay": "0", "repl-backlog-size": "1mb", "client-output-buffer-limit": "replica 4mb 0 0",
}


def wait(condition: Callable[[], bool], goal: str) -> None:
    deadline = time.monotonic() + TIMEOUT
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"waited {TIMEOUT} s for {goal}")
        time.sleep(0.2)


class Member:
    """One server. Its data files are in memory, and its log is kept in `logs`."""
    FILES: str | None = "/dev/shm"

    def __init__(
            self, cleanup: contextlib.ExitStack, program: str, host: str, logs: Path, directives: Mapping[str, str]):
        self.program, self.host, self.log = program, host, logs / f"{host}.log"
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir=self.FILES)))
        own = {**DIRECTIVES, **directives, "bind": host, "bind-source-addr": host, "logfile": f'"{self.log}"'}
        (self.folder / "redis.conf").write_text("".join(f"{name} {value}\n" for name, value in own.items()))
        self.start()
        cleanup.callback(self.kill)

    def command(self) -> list[str]:
        return [self.program, "redis.conf"]

    def start(self) -> None:
        self.process = subprocess.Popen(self.command(), cwd=self.folder, start_new_session=True)
        wait(self.connect, f"the start of {self.host}")

    def connect(self) -> bool:
        try:
            self.client = Connection(PORT, self.host)
        except ConnectionRefusedError:
            return False
        return True

    def kill(self) -> None:
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        self.client.close()

    def restart_empty(self) -> None:
        self.kill()
        (self.folder / "dump.rdb").unlink(missing_ok=True)
        self.start()

    def number(self, field: str) -> int:
        return int(self.client.info()[field])

    def overflows(self) -> int:
        return self.log.read_text().count("overcoming of output buffer limits")

    def snapshot_bytes(self) -> int:
        self.client.call("SAVE")
        return (self.folder / "dump.rdb").stat().st_size


class Cluster:
    """Starts and joins the servers. `cleanup` removes them."""

    def __init__(
            self, cleanup: contextlib.ExitStack, program: str, logs: Path, directives: Mapping[str, str],
            member: type[Member] = Member):
        logs.mkdir(parents=True, exist_ok=True)
        self.masters = [member(cleanup, program, host, logs, directives) for host in MASTERS]
        self.replicas = [member(cleanup, program, host, logs, directives) for host in REPLICAS]
        self.members = self.masters + self.replicas
        for shard, master in enumerate(self.masters):
            master.client.call("CLUSTER", "ADDSLOTSRANGE", SLOTS[shard][0], SLOTS[shard][-1])
            master.client.call("CLUSTER", "SET-CONFIG-EPOCH", shard + 1)
        for first, second in itertools.combinations(self.members, 2):
            first.client.call("CLUSTER", "MEET", second.host, PORT)
        wait(lambda: self.all_report("NODES", "master", times=6), "the servers to meet")
        for master, replica in zip(self.masters, self.replicas, strict=True):
            replica.client.call("CLUSTER", "REPLICATE", master.client.call("CLUSTER", "MYID"))
        wait(lambda: self.all_report("NODES", "slave", times=3), "the roles to spread")
        wait(lambda: self.all_report("INFO", "cluster_state:ok", times=1), "cluster_state:ok")
        wait(lambda: all(map(self.is_in_sync, SHARDS)), "the first sync")

    def all_report(self, subcommand: str, text: str, times: int) -> bool:
        return all(member.client.call("CLUSTER", subcommand).count(text) == times for member in self.members)

    def fill(self, shard: int, commands: Iterator[Command]) -> None:
        """Waits for the replica after each batch, so that its buffer does not overflow."""
        while batch := list(itertools.islice(commands, 200)):
            self.masters[shard].client.pipeline([*batch, ("WAIT", 1, 0)])

    def is_in_sync(self, shard: int) -> bool:
        offset = self.masters[shard].number("master_repl_offset")
        time.sleep(0.1)
        replica = self.replicas[shard].client.info()
        return replica["master_link_status"] == "up" and int(replica["slave_repl_offset"]) >= offset

    def offsets(self) -> list[int]:
        return [master.number("master_repl_offset") for master in self.masters]

    def resync_finishes(self) -> bool:
        """Restarts all replicas without data. Returns False once the buffer of one has overflowed twice."""
        if any(master.overflows() for master in self.masters):
            raise Failure("a replica buffer overflowed before the resync")
        for replica in self.replicas:
            replica.restart_empty()

        def loops() -> bool:
            return any(master.overflows() >= 2 for master in self.masters)

        wait(lambda: loops() or all(map(self.is_in_sync, SHARDS)), "the resync to finish or loop")
        return not loops()

    def info_replies(self) -> str:
        return "".join(f"# INFO of {member.host}:{PORT}\n{member.client.call('INFO')}" for member in self.members)
