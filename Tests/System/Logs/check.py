"""Judges the answers of rehearse replay against the truth that incidents.py has saved.

  check.py REHEARSE FOLDER [DAMAGED]

Each incident is read whole, and DAMAGED times (default: 6) with files left out or cut short.
"""
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

TOLERANCE = 0.5
# The true cause first, and then those that are less specific.
CAUSES = {
    "shutdown": ["shutdown", "processEnded"], "restart": ["shutdown", "processEnded"],
    "kill": ["killed", "processEnded"], "crash": ["crash", "processEnded"],
    "dead-replica": ["killed", "processEnded"], "lost-shard": ["killed", "processEnded"],
    "stale-replica": ["killed", "processEnded"], "manual": ["manualFailover"], "resync-loop": ["resyncLoop"],
    "hang": ["hang", "hangOrCut"], "cut": ["cut", "hangOrCut", "minority"],
    "slow-disk": ["slowDisk", "hang", "hangOrCut"], "lost-quorum": ["lostQuorum", "killed", "processEnded", "minority"],
}
OBSTACLES = {"restart": "backInTime", "stale-replica": "staleReplica", "lost-quorum": "lostQuorum",
             "lost-shard": "replicaDown"}


def faults(truth: dict, incident: dict) -> list[str]:
    name, master = truth["incident"], truth["master"]
    downtime = max((last - first for first, last in truth["gaps"]), default=0)
    longest = float("inf") if incident["longest"] is None else incident["longest"] / 1000
    found = []
    # In a part of the logs, the replica's loss may be all that is left of a lost shard.
    is_earlier = name == "lost-shard" and longest == 0
    if not is_earlier and not incident["shortest"] / 1000 - TOLERANCE <= downtime <= longest + TOLERANCE:
        found.append(f"the writer saw {downtime:.2f} s")
    if incident["cause"] not in [*CAUSES[name], "unknown"]:
        found.append("wrong cause")
    if incident["noFailover"] not in [None, "unknown", OBSTACLES.get(name)]:
        found.append(f"wrong obstacle {incident['noFailover']}")
    if name != "lost-quorum" and any(server.startswith("cache") and server != f"cache-{master + 3}"
                                     for server in incident["promoted"]):
        found.append("wrong successor")
    return found


def judge(program: str, truth: dict, title: str, arguments: list, is_whole: bool) -> bool:
    run = subprocess.run([program, "replay", *arguments, "-o", "json"], capture_output=True, text=True, check=False)
    if run.returncode not in (0, 2, 3):
        print(f"{title}: status {run.returncode} {run.stderr[:200]}")
        return "no server's log" in run.stderr
    result = json.loads(run.stdout)
    if not result["recordings"]:
        if is_whole:
            print(f"WRONG {title}: no incident")
        return not is_whole
    incident = result["recordings"][result["logs"]["worst"]]["incident"]
    found = faults(truth, incident) + [note for note in result["logs"]["notes"] if "corrected" in note]
    if is_whole and len(result["recordings"]) != 1 + (truth["incident"] == "lost-shard"):
        found.append(f"{len(result['recordings'])} incidents")
    if found or is_whole:
        writer = max((last - first for first, last in truth["gaps"]), default=0)
        print(f"{'WRONG' if found else 'ok'} {title}: writer {writer * 1000:.0f}, logs {incident['shortest']} to "
              f"{incident['longest']}, {incident['cause']}, status {run.returncode}: {incident['summary']}", *found)
    return not found


def damage(logs: list[Path], folder: Path) -> str:
    """Copies some of the logs, or a part of their lines. Returns a description."""
    parts = []
    for log in sorted(random.sample(logs, random.randint(1, len(logs)))):
        lines = log.read_bytes().splitlines(keepends=True)
        cut = random.randrange(1, len(lines))
        first, last = random.choice([(0, len(lines)), (0, cut), (cut, len(lines))])
        (folder / log.name).write_bytes(b"".join(lines[first:last]))
        parts.append(f"{log.stem[-1]}:{first + 1},{last}")
    return " ".join(parts)


def main(program: str, folder: str, damaged: str = "6") -> int:
    whole, partial = [], []
    for path in sorted(Path(folder).glob("*/truth.json")):
        truth, logs, name = json.loads(path.read_text()), sorted(path.parent.glob("*.log")), path.parent.name
        timeout = ["--set", f"cluster-node-timeout={truth['timeout'] * 1000}"]
        whole.append(judge(program, truth, name, logs + timeout, True))
        random.seed(name)
        for number in range(int(damaged)):
            with tempfile.TemporaryDirectory() as copy:
                title = f"{name} [{damage(logs, Path(copy))}]"
                options = [*timeout, "--runs", "100"] if number % 2 else []
                partial.append(judge(program, truth, title, [copy, *options], False))
    print(f"right: {sum(whole)} of {len(whole)} incidents, and {sum(partial)} of {len(partial)} damaged copies")
    return 0 if whole and all(whole + partial) else 1


sys.exit(main(*sys.argv[1:]))
