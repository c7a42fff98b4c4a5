"""The network faults that are tried, and their forecasts."""
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

MODEL = Path(__file__).resolve().parent / "model"
HOSTS = 3
RUNS = 200


@dataclass(frozen=True)
class Setting:
    name: str
    scenario: str
    parameters: tuple[str, ...]

    def arguments(self, engine: str) -> list[str]:
        """Returns the arguments that `run` and `lab` share."""
        overrides = [f"engine={engine}"] + [f"scenario.{parameter}" for parameter in (*self.parameters, "for=45s")]
        return [str(MODEL), "--scenario", self.scenario] + [word for text in overrides for word in ("--set", text)]

    def folder(self, results: Path, engine: str) -> Path:
        return results / engine.replace(":", "-") / self.name

    def forecast(self, rehearse: str, engine: str) -> str:
        """Returns the result of `run` as JSON, with a sample for each run."""
        command = [rehearse, "run", *self.arguments(engine), "--runs", str(RUNS), "--samples", "--quiet", "-o", "json"]
        answer = subprocess.run(command, capture_output=True, text=True)
        # Exit statuses 2 and 3 come with a result too.
        if answer.returncode not in (0, 2, 3):
            sys.exit(f"rehearse run exited with {answer.returncode}: {answer.stderr}")
        return answer.stdout


SETTINGS = [
    *(Setting(f"loss-{loss}", "packet-loss", ("node=a", f"loss={loss}%")) for loss in (10, 30, 50, 70)),
    *(Setting(only, "cut-host", ("node=a", f"only={only}")) for only in ("bus", "data", "in", "out", "large")),
    Setting("flap", "flap", ("node=a", "down=7s", "up=2s")),
    Setting("master-replica", "cut-link", ("from=0", "to=3")),
    Setting("master-master", "cut-link", ("from=0", "to=1")),
]
