#!/usr/bin/env python3
"""Saves the forecast of each network fault, and then runs its trials with `rehearse lab`. Needs root.

A second run keeps the saved forecasts and trials, and adds the trials that are missing. check.py compares them.
"""
import argparse
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from settings import HOSTS, SETTINGS, Setting

CLUSTERS_PER_LAB = 8


def engine_of(server: str) -> str:
    """Returns a name such as redis:8.8."""
    text = subprocess.run([server, "--version"], capture_output=True, text=True, check=True).stdout
    version = re.match(r"(\w+) server v=(\d+\.\d+)", text)
    if not version:
        sys.exit(f"{server} is neither Redis nor Valkey: {text}")
    return f"{version[1].lower()}:{version[2]}"


def run_lab(options: argparse.Namespace, setting: Setting, server: str, engine: str) -> bool:
    """Runs the missing trials of one setting, and returns whether all have finished."""
    folder = setting.folder(options.results, engine) / "trials"
    lines = folder / "trials.jsonl"
    finished = len(lines.read_text().splitlines()) if lines.exists() else 0
    if finished >= options.trials:
        return True
    # Slow polling leaves the CPU to the servers. The times come from their logs and from the lab's client.
    command = [
        options.rehearse, "lab", *setting.arguments(engine), "--hosts", str(HOSTS), "--server", server,
        "--trials", str(options.trials - finished), "--jobs", str(CLUSTERS_PER_LAB), "--settle", "30s",
        "--interval", "500ms", "-o", str(folder)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as lab:
        for line in lab.stdout or []:
            print(f"{engine} {setting.name}: {line}", end="", flush=True)
    return lab.returncode == 0


def main() -> int:
    names = [setting.name for setting in SETTINGS]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rehearse", help="the program")
    parser.add_argument("results", type=Path, help="the folder for forecasts and trials")
    parser.add_argument("servers", nargs="+", help="the server programs")
    parser.add_argument("--trials", type=int, default=8, help="for each setting and server")
    parser.add_argument("--labs", type=int, default=3, help=f"to run at once, each with {CLUSTERS_PER_LAB} clusters")
    parser.add_argument("--settings", nargs="+", choices=names, default=names)
    options = parser.parse_args()

    engines = {server: engine_of(server) for server in options.servers}
    cases = [
        (setting, server, engine)
        for setting in SETTINGS if setting.name in options.settings for server, engine in engines.items()]
    for setting, _, engine in cases:
        saved = setting.folder(options.results, engine) / "forecast.json"
        if not saved.exists():
            saved.parent.mkdir(parents=True, exist_ok=True)
            saved.write_text(setting.forecast(options.rehearse, engine))
    pool = ThreadPoolExecutor(options.labs)
    try:
        finished = list(pool.map(lambda case: run_lab(options, *case), cases))
    finally:
        # Ctrl-C reaches the running labs too, and they clean up.
        pool.shutdown(cancel_futures=True)
    return 0 if all(finished) else 1


if __name__ == "__main__":
    sys.exit(main())
