"""Usage: main.py BUILD REHEARSE [CASE...]. run.sh starts it. The cases mostly wait, so JOBS of them run at a time.

PASSED names a file that lists the cases to skip. Each case that passes is added to it.
"""

import os
import signal
import sys
import tempfile
import time
import traceback
from multiprocessing.pool import ThreadPool
from pathlib import Path

from cases import ON_REQUEST, USUAL
from cluster import Cluster
from control_plane import ControlPlane

CASES = USUAL | ON_REQUEST
PASSED = Path(os.environ.get("PASSED", os.devnull))


def passes(cluster: Cluster) -> bool:
    start, failure = time.monotonic(), ""
    try:
        CASES[cluster.name](cluster)
        cluster.expect_no_password()
    except Exception:
        failure = f"\n{traceback.format_exc()}see {cluster.folder}/log"
    cluster.pods.stop()
    print(f"{'FAILED' if failure else 'passed'} {time.monotonic() - start:4.0f} s  {cluster.name}{failure}", flush=True)
    if not failure:
        with PASSED.open("a") as passed:
            print(cluster.name, file=passed)
    return not failure


def main(build: str, program: str, *names: str) -> None:
    if not set(names) <= CASES.keys():
        sys.exit(f"api-test: the cases are {', '.join(CASES)}")
    skipped = PASSED.read_text().split() if PASSED.exists() else []
    if skipped:
        print(f"Skipping {len(skipped)} cases that passed earlier", flush=True)
    remaining = [name for name in names or USUAL if name not in skipped]
    if not remaining:
        return
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    clusters = []
    # The servers fsync nodes.conf for each slot that moves, which is quick only in memory.
    memory = "/dev/shm" if os.statvfs("/dev/shm").f_bavail > 2**18 else None
    with tempfile.TemporaryDirectory(dir=memory) as scratch:
        plane = ControlPlane(Path(build, "tools"), Path(scratch))
        try:
            plane.start()
            for number, name in enumerate(remaining, start=1):
                clusters.append(Cluster(plane, Path(build, "results", name), number, Path(program).resolve()))
            with ThreadPool(int(os.environ.get("JOBS", "5"))) as pool:
                sys.exit(0 if all(pool.map(passes, clusters, chunksize=1)) else 1)
        finally:
            for cluster in clusters:
                cluster.pods.stop()
            plane.stop()


if __name__ == "__main__":
    main(*sys.argv[1:])
