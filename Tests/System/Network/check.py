#!/usr/bin/env python3
"""Compares the trials of trials.py with their forecasts, prints a table, and exits with 1 unless all agree.

A setting agrees if it has at least 8 trials, if the forecast probability of a failover is within the trials' exact 95 %
confidence interval, and if the mean stalled time is within 30 % of the measured one. A difference of up to 1 s also
agrees, because that is the shortest stall that counts.
"""
import argparse
import json
import math
import sys
from pathlib import Path
from statistics import fmean
from typing import Any

from settings import SETTINGS

MINIMUM_TRIALS = 8
TAIL = 0.025
RELATIVE_TOLERANCE = 0.3
SHORTEST_STALL = 1.0
HEADER = [
    "server", "setting", "failovers: measured", "95 % interval", "forecast", "stalled s: measured (range)", "forecast",
    "difference", "PFAILs", "verdict"]


def confidence_interval(count: int, total: int) -> tuple[float, float]:
    """Returns the Clopper-Pearson interval of a probability."""

    def lower_limit(successes: int) -> float:
        low, high = 0.0, 1.0
        for _ in range(40):
            middle = (low + high) / 2
            tail = sum(
                math.comb(total, k) * middle**k * (1 - middle) ** (total - k) for k in range(successes, total + 1))
            low, high = (middle, high) if tail < TAIL else (low, middle)
        return low

    return lower_limit(count), 1 - lower_limit(total - count)


def compare(trials: list[dict[str, Any]], runs: list[dict[str, Any]]) -> tuple[list[str], list[str]]:
    """Returns the figures of one row, and the reasons why it does not agree."""
    failovers = sum(trial["promotions"] > 0 for trial in trials)
    low, high = confidence_interval(failovers, len(trials))
    probability = fmean(run["promotions"] > 0 for run in runs)
    stalls = [trial["stalled"] / 1000 for trial in trials]
    measured = fmean(stalls)
    forecast = fmean(run["anySlotUnserved"] / 1000 for run in runs)
    # Valkey's masters don't log PFAIL.
    pfails = [trial["pfails"] for trial in trials if "pfails" in trial]

    problems = []
    if len(trials) < MINIMUM_TRIALS:
        problems.append("too few trials")
    if not low <= probability <= high:
        problems.append("failovers differ")
    if abs(forecast - measured) > max(RELATIVE_TOLERANCE * measured, SHORTEST_STALL):
        problems.append("stalled time differs")
    figures = [
        f"{failovers} of {len(trials)}", f"{100 * low:.0f} to {100 * high:.0f} %", f"{100 * probability:.0f} %",
        f"{measured:.1f} ({min(stalls):.1f} to {max(stalls):.1f})", f"{forecast:.1f}",
        f"{100 * (forecast / measured - 1):+.0f} %" if measured > 0 else "",
        f"{fmean(pfails):.1f}" if pfails else ""]
    return figures, problems


def print_row(cells: list[str]) -> None:
    print("| " + " | ".join(cells) + " |", flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("results", type=Path, help="the folder that trials.py has written")
    parser.add_argument("--rehearse", help="forecast again with this program; the saved forecasts are kept")
    options = parser.parse_args()

    engines = sorted({path.parents[1].name.replace("-", ":") for path in options.results.glob("*/*/forecast.json")})
    if not engines:
        sys.exit(f"{options.results} has no forecasts: run trials.py first")
    print_row(HEADER)
    print_row(["---"] * len(HEADER))
    verdicts: list[bool] = []
    for setting in SETTINGS:
        for engine in engines:
            folder = setting.folder(options.results, engine)
            saved, lines = folder / "forecast.json", folder / "trials" / "trials.jsonl"
            if not saved.exists():
                continue
            trials = [json.loads(line) for line in lines.read_text().splitlines()] if lines.exists() else []
            figures, problems = [""] * (len(HEADER) - 3), ["no trials"]
            if trials:
                forecast = setting.forecast(options.rehearse, engine) if options.rehearse else saved.read_text()
                figures, problems = compare(trials, json.loads(forecast)["samples"])
            print_row([engine, setting.name, *figures, ", ".join(problems) or "agrees"])
            verdicts.append(not problems)
    print(f"\n{sum(verdicts)} of {len(verdicts)} agree.")
    return 0 if all(verdicts) else 1


if __name__ == "__main__":
    sys.exit(main())
