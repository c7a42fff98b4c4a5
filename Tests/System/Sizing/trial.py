"""Runs one trial in the namespaces that matrix.py made for it, and writes FOLDER/outcome.json."""
import dataclasses
import json
import sys
from pathlib import Path

import lifetime_trial
import network
from outcome import Outcome
from resync_trial import ResyncTrial
from servers import Failure
from workloads import WORKLOADS


def main() -> None:
    rehearse, program, name, path = sys.argv[1:]
    folder, outcome = Path(path), Outcome()
    network.create()
    # The servers' files disappear with the mount namespace, even if the trial is killed.
    network.run("mount -t tmpfs tmpfs /dev/shm")
    try:
        if name in WORKLOADS:
            ResyncTrial(rehearse, program, folder, WORKLOADS[name], outcome).run()
        else:
            lifetime_trial.run(rehearse, program, folder, lifetime_trial.CACHES[name], outcome)
    except Failure as failure:
        outcome.misses.append(str(failure))
    (folder / "outcome.json").write_text(json.dumps(dataclasses.asdict(outcome)))


if __name__ == "__main__":
    main()
