#!/usr/bin/env python3
"""Runs drawn workloads under the memory limit that `rehearse capacity` advises. See "Peaks" in memory.md.

Prints each trial, and a Markdown table at the end. Exits with 1 if a trial misses its goal.
"""
import argparse
import asyncio
import os
import shutil
import sys
from pathlib import Path

import matrix
from outcome import Outcome
from servers import own_cgroup

FILES = Path(__file__).resolve().parents[3] / ".build" / "peaks"


def program_path(name: str) -> str:
    return os.path.abspath(shutil.which(name) or sys.exit(f"{name} is not a program"))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rehearse", type=program_path)
    parser.add_argument("servers", type=program_path, nargs="+")
    parser.add_argument("--seeds", default="1-20", help="FIRST-LAST; odd seeds have bursts")
    parser.add_argument("--jobs", type=int, default=3)
    options = parser.parse_args()
    if os.geteuid() != 0 or own_cgroup() is None:
        sys.exit("this test needs root and cgroup v1")
    ends = [int(end) for end in options.seeds.split("-")]

    async def run_all() -> list[Outcome]:
        jobs, servers = asyncio.Semaphore(max(1, options.jobs)), options.servers
        # The kind of job repeats every six seeds, and then meets another server.
        return await asyncio.gather(*(
            matrix.run_trial(
                options.rehearse, servers[(seed + seed // 6) % len(servers)], str(seed), FILES, jobs, "peak_trial.py")
            for seed in range(ends[0], ends[-1] + 1)))

    outcomes = asyncio.run(run_all())
    matrix.print_table([outcome.cells for outcome in outcomes])
    sys.exit(any(outcome.misses for outcome in outcomes))


if __name__ == "__main__":
    main()
