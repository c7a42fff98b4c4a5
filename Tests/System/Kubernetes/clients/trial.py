"""Prepares and evaluates the trials of the client libraries. README.md describes the files and the figures.

trial.py keys                            prints a line of keys for each shard
trial.py recovered FOLDER                succeeds if every client has written to every shard since the event ended
trial.py results FOLDER                  prints a line of JSON for each library, settings and kind of client
trial.py table RESULTS...                prints the trials of each event side by side
"""

import binascii
import json
import sys
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import pairwise
from pathlib import Path
from typing import Any

SHARDS = [range(0, 5461), range(5461, 10923), range(10923, 16384)]
QUIET_PAUSE = 20_000


@dataclass
class Write:
    start: int
    end: int
    outcome: str


@dataclass
class Lane:
    """The writes of one client to one shard. Times are in milliseconds."""

    client: str
    writes: list[Write] = field(default_factory=list)

    @property
    def pause(self) -> int:
        return int(self.client.split(":")[2])

    @property
    def group(self) -> tuple[str, str, str]:
        library, settings, *_ = self.client.split(":")
        return library, settings, "quiet" if self.pause == QUIET_PAUSE else "busy"

    def has_recovered(self, event_end: int) -> bool:
        return any(write.outcome == "ok" and write.end > event_end for write in self.writes)

    def longest_gap(self, start: int, end: int) -> int:
        successes = [write.end for write in self.writes if write.outcome == "ok" and start < write.end < end]
        return max(later - earlier for earlier, later in pairwise([start, *successes, end]))

    def longest_wait(self, start: int, end: int) -> int:
        unfinished = end - self.writes[-1].end - self.pause
        return max([0, unfinished] + [write.end - write.start for write in self.writes if write.end > start])


def read_lanes(folder: Path) -> list[Lane]:
    lanes: dict[tuple[str, str], Lane] = {}
    for path in folder.glob("*.writes"):
        # The last line may be incomplete.
        for line in path.read_text().split("\n")[:-1]:
            client, shard, start, end, outcome = line.split(" ", 4)
            lanes.setdefault((client, shard), Lane(client)).writes.append(Write(int(start), int(end), outcome))
    return list(lanes.values())


def read_trial(folder: Path) -> dict[str, Any]:
    return json.loads((folder / "trial.json").read_text())


def summarize(lanes: list[Lane], trial: dict[str, Any]) -> dict[str, Any]:
    library, settings, kind = lanes[0].group
    measure = Lane.longest_gap if kind == "busy" else Lane.longest_wait
    longest: dict[str, float] = defaultdict(float)
    for lane in lanes:
        longest[lane.client] = max(longest[lane.client], measure(lane, trial["start"], trial["end"]) / 1000)
    outcomes = Counter(
        write.outcome
        for lane in lanes
        for write in lane.writes
        if write.end > trial["start"] and write.outcome != "connected"
    )
    writes = outcomes.total()
    del outcomes["ok"]
    return {
        "event": trial["event"],
        "trial": trial["trial"],
        "library": library,
        "settings": settings,
        "kind": kind,
        "longestSeconds": max(longest.values()),
        "longestSecondsByClient": list(longest.values()),
        "stuckClients": len({lane.client for lane in lanes if not lane.has_recovered(trial["eventEnd"])}),
        "writes": writes,
        "errors": outcomes.total(),
        "commonestError": max(outcomes, key=outcomes.__getitem__, default=None),
        "eventSeconds": (trial["eventEnd"] - trial["start"]) / 1000,
        "serverDowntimeSeconds": trial["serverDowntimeSeconds"],
    }


def print_results(folder: Path) -> None:
    trial = read_trial(folder)
    groups: dict[tuple[str, str, str], list[Lane]] = defaultdict(list)
    for lane in read_lanes(folder):
        groups[lane.group].append(lane)
    for group in sorted(groups):
        print(json.dumps(summarize(groups[group], trial)))


def describe(result: dict[str, Any]) -> str:
    text = f"{result['longestSeconds']:.1f}"
    if result["errors"]:
        text += f" ({result['errors']})"
    if result["stuckClients"]:
        text += f" {result['stuckClients']} stuck"
    return text


def print_table(paths: list[str]) -> None:
    columns = [(settings, kind) for settings in ("default", "advised") for kind in ("busy", "quiet")]
    rows: dict[tuple[str, str], dict[tuple[str, str], list[str]]] = defaultdict(lambda: defaultdict(list))
    for path in paths:
        for result in map(json.loads, Path(path).read_text().splitlines()):
            rows[result["event"], result["library"]][result["settings"], result["kind"]].append(describe(result))
    print("Longest gap or wait of each trial in seconds, with the number of errors in brackets:")
    print("| event | library | " + " | ".join(", ".join(column) for column in columns) + " |")
    print("|---" * (2 + len(columns)) + "|")
    for row, cells in sorted(rows.items()):
        print("| " + " | ".join([*row, *(", ".join(cells[column]) for column in columns)]) + " |")


def print_keys() -> None:
    keys = [f"client:{number}" for number in range(3000)]
    for slots in SHARDS:
        print(*(key for key in keys if binascii.crc_hqx(key.encode(), 0) % 16384 in slots))


def main() -> None:
    match sys.argv[1:]:
        case ["keys"]:
            print_keys()
        case ["recovered", folder]:
            event_end = read_trial(Path(folder))["eventEnd"]
            sys.exit(not all(lane.has_recovered(event_end) for lane in read_lanes(Path(folder))))
        case ["results", folder]:
            print_results(Path(folder))
        case ["table", *paths]:
            print_table(paths)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
