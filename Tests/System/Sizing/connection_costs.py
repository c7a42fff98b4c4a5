#!/usr/bin/env python3
"""Measures the costs of TLS and of new connections in EventLoopCosts.swift. Usage: connection_costs.py SERVER...

It needs two idle cores, openssl, and servers that were built with TLS. One server gets the same GETs on its plain port
and on its TLS port in turn. It is paused while a batch is sent, so that it finds all requests in one turn of its event
loop. The unit of the results is the CPU time of a small request on the plain port.
"""
import contextlib
import os
import signal
import socket
import ssl
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from servers import Server, encode, free_ports, server_name

BATCH = 50
SMALL, LARGE = 16, 15_000
SECONDS = 0.25
REPEATS = 7
Connect = Callable[[], socket.socket]


def thread_seconds(server: Server) -> float:
    info = server.info()
    return float(info["used_cpu_user_main_thread"]) + float(info["used_cpu_sys_main_thread"])


def exchange(server: Server, sockets: list[socket.socket], size: int) -> None:
    server.process.send_signal(signal.SIGSTOP)
    for connection in sockets:
        connection.sendall(encode("GET", "a"))
    server.process.send_signal(signal.SIGCONT)
    for connection in sockets:
        missing = len(f"${size}\r\n\r\n") + size
        while missing:
            received = connection.recv(missing)
            if not received:
                raise ConnectionError("the server closed the connection")
            missing -= len(received)


def request_seconds(server: Server, connect: Connect, size: int, reconnects: bool = False) -> float:
    server.call("SET", "a", "x" * size)
    with contextlib.ExitStack() as connections:
        sockets = [connections.enter_context(connect()) for _ in range(BATCH)]
        exchange(server, sockets, size)
        start, end, requests = thread_seconds(server), time.monotonic() + SECONDS, 0
        while time.monotonic() < end:
            if reconnects:
                connections.close()
                sockets = [connections.enter_context(connect()) for _ in range(BATCH)]
            exchange(server, sockets, size)
            requests += BATCH
        return (thread_seconds(server) - start) / requests


def measure(server: Server, plain: Connect, secure: Connect) -> dict[str, float]:
    unit, small = (request_seconds(server, connect, SMALL) for connect in (plain, secure))
    plain_large, large = (request_seconds(server, connect, LARGE) for connect in (plain, secure))
    plain_new, new = (request_seconds(server, connect, SMALL, reconnects=True) for connect in (plain, secure))
    return {
        "unit, us": unit * 1e6,
        "tlsRequest": small / unit,
        "tlsByteTime, ns": ((large - small) - (plain_large - unit)) / (LARGE - SMALL) * 1e9,
        "connection": (plain_new - unit) / unit,
        "tlsConnection": (new - small) / unit,
    }


def measure_server(program: str) -> dict[str, float]:
    with contextlib.ExitStack() as cleanup:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        key, certificate = folder / "key.pem", folder / "certificate.pem"
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost", "-keyout", key,
             "-out", certificate], check=True, capture_output=True)
        tls_port = free_ports(1)[0]
        server = Server(cleanup, program, folder / "server", {
            "save": '""', "tls-port": tls_port, "tls-key-file": key, "tls-cert-file": certificate,
            "tls-auth-clients": "no"})
        os.sched_setaffinity(server.process.pid, {0})
        context = ssl.create_default_context(cafile=certificate)

        def plain(port: int = server.port) -> socket.socket:
            connection = socket.create_connection(("127.0.0.1", port), 10)
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            return connection

        def secure() -> socket.socket:
            return context.wrap_socket(plain(tls_port), server_hostname="localhost")

        repeats = [measure(server, plain, secure) for _ in range(REPEATS)]
    return {name: statistics.median(repeat[name] for repeat in repeats) for name in repeats[0]}


def main(programs: list[str]) -> None:
    os.sched_setaffinity(0, {1})
    for program in programs:
        figures = measure_server(program)
        print(f"{server_name(program)}: " + "; ".join(f"{name} {value:.3f}" for name, value in figures.items()))


if __name__ == "__main__":
    main(sys.argv[1:])
