"""Usage: rendering.py BUILD REHEARSE [FIRST_SEED [COUNT]]. run.sh starts it.

Compares the verdicts for drawn charts and kustomizations with those for the objects that their install creates on a
real API server. All forecasts are saved before anything is installed.
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from control_plane import ControlPlane, wait_until
from drawn_sources import ADD_ON_APIS, NAMESPACES, Source, drawn, manifest

GATE = "../nodes.yaml --set cluster.replicas-per-master=1 --fail-on lose-worker:15s --no-advice --runs 4 --jobs 1"
VERDICTS = {0: "passes", 2: "fails", 3: "undecided"}


class Trial:
    def __init__(self, source: Source, number: int, results: Path, plane: ControlPlane, program: Path) -> None:
        self.source = source
        self.folder = results / source.name
        self.program = program
        helm = "helm3" if number % 4 == 0 else "helm4"
        path = f"{plane.tools / helm}/bin:{plane.tools}/kubernetes/bin:{os.environ['PATH']}"
        self.environment = {"PATH": path, "HOME": str(plane.folder), "KUBECONFIG": str(plane.kubeconfig)}
        for name, text in source.files.items():
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_text(text)

    def run(self, command: str, *, check: bool = True) -> subprocess.CompletedProcess[str]:
        result = subprocess.run(
            command.split(), cwd=self.folder, env=self.environment, capture_output=True, text=True, check=False
        )
        with (self.folder / "log").open("a") as log:
            print(f"$ {command}\n{result.stdout}{result.stderr}status {result.returncode}", file=log)
        assert result.returncode == 0 or not check, f"{command} failed: see {self.folder}/log"
        return result

    def verdict(self, arguments: str) -> str:
        return VERDICTS.get(self.run(f"{self.program} {arguments} {GATE}", check=False).returncode, "error")

    def forecast(self) -> str:
        for command in self.source.preparation:
            self.run(command)
        return self.verdict(self.source.arguments)

    def installed(self) -> str:
        for command in self.source.install:
            self.run(command)
        dump = self.run(f"kubectl get sts,svc,cm,netpol,pdb -n {self.source.name} -o yaml").stdout
        (self.folder / "installed.yaml").write_text(dump)
        return self.verdict("installed.yaml")


def prepare(plane: ControlPlane, namespaces: list[str]) -> None:
    """Adds two workers, the namespaces and an add-on's API."""
    status = plane.call("GET", "nodes/node0")["status"]
    for name in ("node4", "node5"):
        metadata = {"name": name, "labels": {"kubernetes.io/hostname": name}}
        plane.call("POST", "nodes", {"metadata": metadata, "status": status})
    for name in [NAMESPACES[0], *namespaces]:
        plane.call("POST", "namespaces", {"metadata": {"name": name}})
    group, version = ADD_ON_APIS[0].split("/")
    served = {"name": version, "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": group, "scope": "Cluster", "names": {"plural": "things", "kind": "Thing"}, "versions": [served]}
    definition = manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"things.{group}", spec=spec)
    plane.call("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)
    wait_until(lambda: plane.call("GET", f"/apis/{ADD_ON_APIS[0]}"))


def compare(trials: list[Trial], results: Path) -> bool:
    forecasts = {trial.source.name: trial.forecast() for trial in trials}
    (results / "forecasts.json").write_text(json.dumps(forecasts, indent=1) + "\n")
    counts = {"same": 0, "undecided": 0, "WRONG": 0}
    for trial in trials:
        forecast, truth = forecasts[trial.source.name], trial.installed()
        outcome = "undecided" if forecast == "undecided" else "same" if forecast == truth != "error" else "WRONG"
        counts[outcome] += 1
        features = " ".join(trial.source.features)
        print(f"{outcome:9}  {trial.source.name:22}  files: {forecast:9}  installed: {truth:9}  {features}", flush=True)
    print(", ".join(f"{count} {outcome.lower()}" for outcome, count in counts.items()))
    return counts["WRONG"] == 0 and 4 * counts["undecided"] <= len(trials)


def main(build: str, program: str, first: str = "0", count: str = "40") -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    results = Path(build, "results", "rendering")
    shutil.rmtree(results, ignore_errors=True)
    results.mkdir(parents=True)
    sources = [drawn(seed) for seed in range(int(first), int(first) + int(count))]
    with tempfile.TemporaryDirectory() as scratch:
        plane = ControlPlane(Path(build, "tools"), Path(scratch))
        try:
            plane.start()
            prepare(plane, [source.name for source in sources])
            nodes = [{"apiVersion": "v1", "kind": "Node", **node} for node in plane.call("GET", "nodes")["items"]]
            (results / "nodes.yaml").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": nodes}))
            trials = [Trial(source, n, results, plane, Path(program).resolve()) for n, source in enumerate(sources)]
            sys.exit(0 if compare(trials, results) else 1)
        finally:
            plane.stop()


if __name__ == "__main__":
    main(*sys.argv[1:])
