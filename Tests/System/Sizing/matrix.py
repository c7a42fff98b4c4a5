"""Runs the trials on clusters for each server, several at a time, and prints their tables."""
import asyncio
import json
import shutil
import sys
from pathlib import Path

from lifetime_trial import CACHES
from outcome import Outcome
from servers import server_name
from workloads import WORKLOADS

NAMES = [*WORKLOADS, *CACHES]
# All trials use the same addresses. Killing `unshare` ends the trial's servers too.
ISOLATED_TRIAL = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child", sys.executable, "-B"]


async def run_trial(
        rehearse: str, program: str, name: str, files: Path, jobs: asyncio.Semaphore,
        script: str = "trial.py") -> Outcome:
    server = server_name(program)
    folder = files / f"{server} {name}".replace(" ", "-")
    async with jobs:
        shutil.rmtree(folder, ignore_errors=True)
        process = await asyncio.create_subprocess_exec(
            *ISOLATED_TRIAL, Path(__file__).with_name(script), rehearse, program, name, folder)
        try:
            status = await process.wait()
        except asyncio.CancelledError:
            process.kill()
            await process.wait()
            raise
    if status == 0:
        outcome = Outcome(**json.loads((folder / "outcome.json").read_text()))
    else:
        outcome = Outcome(misses=[f"the trial exited with status {status}"])
    outcome.cells = {"workload": name, "server": server, **outcome.cells}
    verdict = f"MISSED: {'; '.join(outcome.misses)}. See {folder}" if outcome.misses else "ok"
    print(f"{server}, {name}: {verdict}", flush=True)
    return outcome


def print_table(rows: list[dict[str, str]]) -> None:
    titles = list(max(rows, key=len))
    print()
    for cells in (titles, ["---"] * len(titles), *([row.get(title, "") for title in titles] for row in rows)):
        print(f"| {' | '.join(cells)} |")


def run(rehearse: str, programs: list[str], names: list[str], files: Path, jobs: int) -> bool:
    """Returns whether all trials met their goals."""
    async def run_all() -> list[Outcome]:
        limit = asyncio.Semaphore(max(1, jobs))
        return await asyncio.gather(
            *(run_trial(rehearse, program, name, files, limit) for name in names for program in programs))

    outcomes = asyncio.run(run_all())
    for group in (WORKLOADS, CACHES):
        if rows := [outcome.cells for outcome in outcomes if outcome.cells["workload"] in group]:
            print_table(rows)
    return not any(outcome.misses for outcome in outcomes)
