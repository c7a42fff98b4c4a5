"""Asks Rehearse about the running cluster, and keeps each command and its answer."""
import json
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from network import MASTERS, PORT
from servers import Failure

SEED = f"{MASTERS[0]}:{PORT}"
WITHOUT_WORKLOAD = ("model/nodes.txt", "model/redis.conf")
VERDICTS = {0: "passes", 2: "fails", 3: "undecided"}


@dataclass(frozen=True)
class Forecasts:
    """Call `import_cluster` first. Only it and `capacity_from_servers` need the servers."""
    rehearse: str
    folder: Path
    settings: tuple[str, ...] = ()

    def import_cluster(self) -> None:
        self.run("import.txt", "import", SEED, "-o", "model", "--probes", "0")

    def capacity_from_import(self) -> Any:
        return self.capacity("capacity-import.json", "model")

    def capacity_from_servers(self) -> Any:
        return self.capacity("capacity-from.json", *WITHOUT_WORKLOAD, "--from", SEED)

    def capacity_from_info(self, replies: str) -> Any:
        (self.folder / "info.txt").write_text(replies)
        return self.capacity("capacity-info.json", *WITHOUT_WORKLOAD, "info.txt")

    def gate(self) -> str:
        options = ("--fail-on", "kill-master", "--no-advice", "--accept", "lost-keys")
        return VERDICTS[self.run("gate.txt", "model", *options, *self.settings).returncode]

    def capacity(self, file: str, *model: str) -> Any:
        return json.loads(self.run(file, "capacity", *model, *self.settings, "--runs", "2", "-o", "json").stdout)

    def run(self, file: str, *arguments: str) -> subprocess.CompletedProcess[str]:
        command = [self.rehearse, *arguments]
        answer = subprocess.run(command, cwd=self.folder, capture_output=True, text=True)
        (self.folder / file).write_text(answer.stdout)
        with (self.folder / "commands.log").open("a") as log:
            log.write(f"$ {shlex.join(command)} >{file}\n{answer.stderr}")
        if answer.returncode not in VERDICTS:
            raise Failure(f"{shlex.join(command)} exited with {answer.returncode}: {answer.stderr}")
        return answer
