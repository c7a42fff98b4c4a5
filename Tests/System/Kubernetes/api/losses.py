"""Takes keys away while apply waits at a manual step, in a cache that has steady traffic with short TTLs."""

import itertools
import threading
import time
from contextlib import suppress

import contents
from cluster import CONFIG, NOT_CHECKED, SET, VERIFIED, Cluster
from control_plane import wait_until

PAUSE = {"manual": {"text": "pause", "details": []}}
# A hash tag for each shard.
TAGS = ("b", "c", "a")


def write_short_lived_keys(cluster: Cluster, stopping: threading.Event) -> None:
    for batch in itertools.count():
        for ordinal in range(6):
            commands = [["SET", f"{{{TAGS[ordinal % 3]}}}{batch}-{number}", 1, "EX", 1] for number in range(50)]
            # Only the masters accept them.
            with suppress(OSError, contents.ReplyError):
                cluster.server(ordinal).pipeline(commands)
        if stopping.wait(0.3):
            return


def lost_keys(cluster: Cluster) -> None:
    cluster.edit(SET, "redis:7.2.11", "valkey/valkey:9.0.3")
    cluster.edit(CONFIG, "appendonly yes", "appendonly no")
    cluster.configure('save ""')
    cluster.deploy()
    stopping = threading.Event()
    threading.Thread(target=write_short_lived_keys, args=(cluster, stopping), daemon=True).start()
    try:
        check_losses(cluster)
    finally:
        stopping.set()


def check_losses(cluster: Cluster) -> None:
    first = cluster.server(0)
    cluster.write_plan({"promote": {"server": "cache-5"}}, PAUSE)
    output = cluster.apply_around(lambda: time.sleep(2), VERIFIED, "2400 before, 2400 after", "1 of 1 seen equal")
    assert "a sample of long-lived keys" in output

    hashes = [f"{{b}}private-name-{number}" for number in range(300)]
    first.pipeline([["HSETEX", name, "EX", 900, "FIELDS", 1, "field", 1] for name in hashes])

    def expire_fields() -> None:
        first.pipeline([["HPEXPIRE", name, 1, "FIELDS", 1, "field"] for name in hashes])
        wait_until(lambda: b"expired_fields:300" in first("INFO", "stats"))

    cluster.write_plan(PAUSE)
    output = cluster.apply_around(expire_fields, NOT_CHECKED, "300 expired hash fields")
    assert "verified" not in output and "private-name" not in output + cluster.run("kubectl get configmaps -o yaml")

    cluster.write_plan(PAUSE)
    cluster.apply_around(lambda: first("FLUSHALL"), "LOST", "FLUSHALL or FLUSHDB on cache-0", status=3)

    def restart_master() -> None:
        cluster.pods.processes[1].kill()
        wait_until(lambda: cluster.pods.started and cluster.server(1)("DBSIZE") > 0)

    cluster.write_plan(PAUSE)
    output = cluster.apply_around(restart_master, "WARNING: the master cache-1 restarted empty", status=3)
    assert "last writes" not in output
