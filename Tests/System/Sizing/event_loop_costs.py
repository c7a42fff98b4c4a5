#!/usr/bin/env python3
"""Measures the constants of EventLoopCosts.swift. Usage: event_loop_costs.py SERVER...

It needs two idle cores, and the benchmark program that is installed beside each server. Each of four patterns of GETs
is dominated by one cost: turns of the event loop, reads from sockets, commands, or bytes. The server counts all four,
so its CPU time in the four patterns gives four equations. The server is paused while a batch of requests is sent, so
that it finds them all in one turn. A turn costs more the longer the core has been idle, so the first pattern is
repeated with random gaps of several mean lengths.
"""
import contextlib
import functools
import os
import random
import re
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from servers import Server, encode, server_name

# The connections that send in one turn, the commands on each, and the size of the value.
PATTERNS = {
    "turns": (1, 1, 16),
    "reads": (100, 1, 16),
    "commands": (100, 64, 16),
    "bytes": (100, 1, 15_000),
}
# The mean time between a reply and the next request.
GAPS_US = (30, 100, 300, 1000, 3000)
REPEATS = 5
CPU = ("used_cpu_user_main_thread", "used_cpu_sys_main_thread")


@contextlib.contextmanager
def benchmark(server: Server, options: str) -> Iterator[None]:
    path = Path(server.program)
    program = str(path.with_name(path.name.replace("-server", "-benchmark")))
    command = ["taskset", "-c", "1", program, "-p", str(server.port), "-n", "2000000000", *options.split(), "GET", "a"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as client:
        try:
            time.sleep(0.2)
            yield
        finally:
            client.kill()


def counters(server: Server) -> dict[str, float]:
    info = server.info()
    return {
        "cpu": sum(float(info[name]) for name in CPU),
        "in commands": int(info["eventloop_duration_cmd_sum"]) / 1e6,
        "in turns": int(info["eventloop_duration_sum"]) / 1e6,
        "turns": int(info["eventloop_cycles"]),
        "reads": int(info["total_reads_processed"]),
        "commands": int(info["total_commands_processed"]),
        "bytes": int(info["total_net_input_bytes"]) + int(info["total_net_output_bytes"]),
    }


def increase(server: Server, action: Callable[[], object]) -> dict[str, float]:
    before = counters(server)
    action()
    return {name: value - before[name] for name, value in counters(server).items()}


def send_batches(server: Server, sockets: list[socket.socket], commands: int, size: int, gap_us: int) -> None:
    reply_bytes = commands * (len(f"${size}\r\n\r\n") + size)
    end = time.monotonic() + 0.3
    while time.monotonic() < end:
        if len(sockets) > 1:
            server.process.send_signal(signal.SIGSTOP)
        # A sleep this short would be inexact.
        resume = time.monotonic() + random.expovariate(1e6 / gap_us)
        while time.monotonic() < resume:
            pass
        for connection in sockets:
            connection.sendall(b"*2\r\n$3\r\nGET\r\n$1\r\na\r\n" * commands)
        if len(sockets) > 1:
            server.process.send_signal(signal.SIGCONT)
        for connection in sockets:
            connection.recv(reply_bytes, socket.MSG_WAITALL)


def solve(rows: list[list[float]]) -> list[float]:
    """Gauss-Jordan elimination. Each row ends with its right-hand side, and has its dominant cost on the diagonal."""
    for index in range(len(rows)):
        pivot = [value / rows[index][index] for value in rows[index]]
        rows = [[value - row[index] * part for value, part in zip(row, pivot, strict=True)] for row in rows]
        rows[index] = pivot
    return [row[-1] for row in rows]


def measure_pattern(server: Server, name: str, gap_us: int = 100) -> dict[str, float]:
    connections, commands, size = PATTERNS[name]
    server.call("SET", "a", "x" * size)
    with contextlib.ExitStack() as cleanup:
        address = ("127.0.0.1", server.port)
        sockets = [cleanup.enter_context(socket.create_connection(address)) for _ in range(connections)]
        time.sleep(0.02)
        return increase(server, functools.partial(send_batches, server, sockets, commands, size, gap_us))


def measure_costs(server: Server) -> dict[str, float]:
    def equation(counts: dict[str, float]) -> list[float]:
        return [counts[name] for name in PATTERNS] + [counts["cpu"] - counts["in commands"]]

    others = [equation(measure_pattern(server, name)) for name in list(PATTERNS)[1:]]
    figures = {}
    for gap_us in GAPS_US:
        counts = measure_pattern(server, "turns", gap_us)
        turn, read, dispatch, byte = solve([equation(counts), *others])
        figures[f"turn after {gap_us} us"] = turn / read
        if gap_us == 100:
            figures |= {
                "read, us": read * 1e6, "dispatch": dispatch / read, "byte, ns": byte * 1e9,
                "fractionInsideTurns": counts["in turns"] / counts["cpu"]}
    return figures


def measure_cold_commands(server: Server) -> dict[str, float]:
    """The time inside HGETALL after each gap, as a multiple of its time in a pipeline."""
    server.call("HSET", "h", *range(10_000, 10_060))

    def seconds(gap_us: int, batch: int) -> float:
        def send() -> None:
            end = time.monotonic() + 0.2
            while time.monotonic() < end:
                resume = time.monotonic() + random.expovariate(1e6 / gap_us)
                while time.monotonic() < resume:
                    pass
                server.connection.socket.sendall(encode("HGETALL", "h") * batch)
                server.connection.replies.read(batch * (len("*60\r\n") + 60 * len("$5\r\n10000\r\n")))

        server.call("CONFIG", "RESETSTAT")
        send()
        return float(re.findall(r"hgetall:.*usec_per_call=([\d.]+)", server.call("INFO", "commandstats"))[0])

    warm = seconds(1, 20)
    return {f"command after {gap_us} us": seconds(gap_us, 1) / warm for gap_us in GAPS_US}


def measure_variation(server: Server) -> float:
    """The time for each command in windows of 100 ms, while the thread is never idle."""
    server.call("SET", "a", "x" * 16)
    with benchmark(server, "-c 20 -P 64"):
        times = []
        for _ in range(50):
            start = time.monotonic()
            commands = increase(server, lambda: time.sleep(0.1))["commands"]
            times.append((time.monotonic() - start) / commands)
    return statistics.stdev(times) / statistics.mean(times)


def main(programs: list[str]) -> None:
    os.sched_setaffinity(0, {1})
    for program in programs:
        with contextlib.ExitStack() as cleanup:
            folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
            server = Server(cleanup, program, folder / "server", {"cluster-enabled": "yes", "save": '""'})
            os.sched_setaffinity(server.process.pid, {0})
            server.call("CLUSTER", "ADDSLOTSRANGE", 0, 16383)
            while "cluster_state:ok" not in server.call("CLUSTER", "INFO"):
                time.sleep(0.1)
            repeats = [measure_costs(server) | measure_cold_commands(server) for _ in range(REPEATS)]
            figures = {name: statistics.median(repeat[name] for repeat in repeats) for name in repeats[0]}
            figures["speedVariation"] = measure_variation(server)
        print(f"{server_name(program)}: " + "; ".join(f"{name} {value:.3f}" for name, value in figures.items()))


if __name__ == "__main__":
    main(sys.argv[1:])
