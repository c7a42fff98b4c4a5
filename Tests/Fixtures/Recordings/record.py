"""Records one trial on six real servers, for RealRecordingTests. The servers and the recorder each get a network
namespace, inside a private one.

Usage, as root: unshare --net --mount python3 record.py REHEARSE SERVER TRIAL[-POSITION] FILE

TRIAL is a key of STEPS or DROPS, or `flap`. Packets are dropped between servers 0 and 5 and all others. POSITION is
that of the recorder: `far` (the default) among the others, `inside` beside those two servers, or `spared` by the fault.
To add the file: unpack real.tar.xz, and pack it again with `tar -cJf real.tar.xz --owner 0 --group 0 *.jsonl`.
"""

import contextlib
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time

NODE_TIMEOUT_MS = 2000
SERVERS = range(6)
RECORDER = 6


def shell(command):
    subprocess.run(["sh", "-ec", command], check=True)


def wait_until(condition):
    for _ in range(300):
        with contextlib.suppress(OSError):
            if condition():
                return
        time.sleep(0.1)
    sys.exit("the cluster did not reach the expected state")


class Cluster:
    """Servers 0 to 2 are masters, and server n + 3 follows server n."""

    def __init__(self, binary, folder, options):
        self.binary, self.folder, self.options = binary, folder, options
        self.addresses = [f"10.77.0.{10 + host}" for host in range(RECORDER + 1)]
        self.processes = {}
        os.makedirs("/run/netns", exist_ok=True)
        shell("mount -t tmpfs none /run/netns; ip link add name switch type bridge; ip link set dev switch up")
        for host, address in enumerate(self.addresses):
            shell(f"""ip netns add h{host}; ip link add name v{host} type veth peer name eth0 netns h{host}
                ip link set dev v{host} master switch up; ip -n h{host} link set dev eth0 up
                ip -n h{host} address add {address}/24 dev eth0""")

    def spawn(self, host, command):
        self.processes[host] = subprocess.Popen(["ip", "netns", "exec", f"h{host}", *command], stdin=subprocess.DEVNULL)

    def start(self, server):
        folder = f"{self.folder}/{server}"
        os.makedirs(folder, exist_ok=True)
        options = (
            f"--dir {folder} --logfile log --unixsocket {folder}/socket --protected-mode no --cluster-enabled yes "
            f"--cluster-node-timeout {NODE_TIMEOUT_MS} --repl-diskless-sync-delay 0 "
            + self.options.format(address=self.addresses[server], server=server)
        )
        self.spawn(server, [self.binary, *options.split()])

    def stop(self, server, number=signal.SIGTERM):
        self.processes[server].send_signal(number)
        self.processes[server].wait()

    def call(self, server, command):
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(f"{self.folder}/{server}/socket")
            connection.sendall(command.encode() + b"\r\n")
            replies = connection.makefile("rb")
            line = replies.readline().decode()
            if line[:1] in ("-", ""):
                raise OSError(line)
            return replies.read(int(line[1:])).decode() if line[0] == "$" else line[1:].strip()

    def is_in_sync(self, server):
        return "master_link_status:up" in self.call(server, "INFO replication")

    def follow(self, replica, master):
        return self.call(replica, "CLUSTER REPLICATE " + self.call(master, "CLUSTER MYID"))

    def meet_all(self):
        for server in SERVERS:
            for other in range(server):
                self.call(server, f"CLUSTER MEET {self.addresses[other]} 6379")

    def create(self):
        for server in SERVERS:
            self.start(server)
        wait_until(lambda: all(self.call(server, "PING") for server in SERVERS))
        for master, slots in enumerate(["0 5460", "5461 10922", "10923 16383"]):
            self.call(master, f"CLUSTER ADDSLOTSRANGE {slots}")
        for server in SERVERS:
            self.call(server, f"CLUSTER SET-CONFIG-EPOCH {server + 1}")
        self.meet_all()
        for master in range(3):
            wait_until(lambda master=master: self.follow(master + 3, master))
        wait_until(lambda: all(self.call(server, "CLUSTER NODES").count("slave") == 3 for server in SERVERS))
        wait_until(lambda: all(self.is_in_sync(replica) for replica in range(3, 6)))
        # A replica can't be elected before its first write.
        for master, key in enumerate("bca"):
            wait_until(lambda master=master, key=key: self.call(master, f"SET {key} 1"))

    def replace(self, *servers):
        """Restarts servers at new addresses, like deleted pods."""
        for server in servers:
            self.stop(server)
            self.addresses[server] = f"10.77.0.{30 + server}"
            shell(f"ip -n h{server} address flush dev eth0")
            shell(f"ip -n h{server} address add {self.addresses[server]}/24 dev eth0")
        time.sleep(1)
        for server in servers:
            self.start(server)
        wait_until(lambda: all(self.call(server, "PING") for server in servers))

    def hand_over(self, replica, master):
        self.call(replica, "CLUSTER FAILOVER")
        wait_until(lambda: self.is_in_sync(master))

    @contextlib.contextmanager
    def dropping(self, matches, directions, position):
        inside = [0, 5] + [RECORDER] * (position == "inside")
        outside = [1, 2, 3, 4] + [RECORDER] * (position == "far")
        sides = {"in": (outside, inside), "out": (inside, outside)}
        rules = ""
        for direction in directions:
            sources, targets = (",".join(self.addresses[host] for host in side) for side in sides[direction])
            rules += "".join(f"ip saddr {{ {sources} }} ip daddr {{ {targets} }} {match} drop\n" for match in matches)
        table = f"table bridge fault {{\nchain forward {{ type filter hook forward priority 0\n{rules}}}\n}}\n"
        subprocess.run(["nft", "-f", "-"], input=table, text=True, check=True)
        yield
        shell("nft delete table bridge fault")


def hook(cluster):
    cluster.hand_over(3, 0)
    time.sleep(2)
    cluster.replace(0)


def failback(cluster):
    cluster.stop(0, signal.SIGKILL)
    wait_until(lambda: "role:master" in cluster.call(3, "INFO replication"))
    time.sleep(1)
    cluster.start(0)
    wait_until(lambda: cluster.is_in_sync(0))
    time.sleep(5)
    cluster.hand_over(0, 3)


def swap_replicas(cluster):
    cluster.follow(3, 1)
    time.sleep(1)
    cluster.follow(4, 0)


def rejoin(cluster):
    cluster.replace(3, 4)
    cluster.meet_all()


def freeze(cluster):
    cluster.processes[0].send_signal(signal.SIGSTOP)
    time.sleep(7)
    cluster.processes[0].send_signal(signal.SIGCONT)


# The servers' options, and the actions.
STEPS = {
    "kill": ("", lambda cluster: cluster.stop(0, signal.SIGKILL)),
    "freeze": ("", freeze),
    "delete": ("", lambda cluster: cluster.replace(0)),
    "hook": ("--cluster-announce-ip {address}", hook),
    "hostname": ("--cluster-announce-hostname cache-{server}.test", hook),
    "shutdown": ("--shutdown-on-sigterm failover", lambda cluster: cluster.replace(0)),
    "failback": ("", failback),
    "replicate": ("", swap_replicas),
    "minreplicas": ("--min-replicas-to-write 1", lambda cluster: cluster.replace(3)),
    "rejoin": ("", rejoin),
}
BOTH = ["in", "out"]
# The packets, as nft matches them, and their directions.
DROPS = {
    "bus": (["tcp dport 16379", "tcp sport 16379"], BOTH),
    "data": (["tcp dport 6379", "tcp sport 6379"], BOTH),
    "in": ([""], ["in"]),
    "out": ([""], ["out"]),
    "large": (["meta length > 1400"], BOTH),
    **{f"loss{percent}": ([f"numgen random mod 100 < {percent}"], BOTH) for percent in (10, 30, 50, 70)},
}


def inject(cluster, trial, position):
    if trial in STEPS:
        STEPS[trial][1](cluster)
    elif trial == "flap":
        for _ in range(3):
            with cluster.dropping([""], BOTH, position):
                time.sleep(3)
            time.sleep(2)
    else:
        with cluster.dropping(*DROPS[trial], position):
            time.sleep(12)


def main(rehearse, binary, name, output):
    trial, _, position = name.partition("-")
    with tempfile.TemporaryDirectory() as folder:
        cluster = Cluster(binary, folder, STEPS[trial][0] if trial in STEPS else "")
        try:
            cluster.create()
            time.sleep(4)
            cluster.spawn(RECORDER, [rehearse, "record", cluster.addresses[1], "--force", "-o", output])
            time.sleep(3)
            inject(cluster, trial, position or "far")
            time.sleep(8)
            cluster.stop(RECORDER)
        finally:
            for host in cluster.processes:
                cluster.stop(host, signal.SIGKILL)


if __name__ == "__main__":
    main(*sys.argv[1:])
