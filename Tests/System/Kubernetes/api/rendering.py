"""Usage: rendering.py BUILD REHEARSE [SEED...]. run.sh starts it.

Compares the verdicts for drawn charts and kustomizations with those for the objects that their install creates on a
real API server. All forecasts are saved before anything is installed.
"""

import itertools
import json
import os
import re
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
    def __init__(self, source: Source, helm: str, results: Path, plane: ControlPlane, program: Path) -> None:
        self.source = source
        self.folder = results / source.name
        self.program = program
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

    def advised(self) -> str | None:
        """The verdict for the output of the command that an undecided forecast names, if it names one."""
        answer = " ".join((self.folder / "log").read_text().split())
        advice = re.search(r"output of (helm template .*?) instead", answer)
        if not advice:
            return None
        command = advice[1].replace("RELEASE", "shop")
        (self.folder / "advised.yaml").write_text(self.run(f"{command} -n {self.source.name}").stdout)
        return self.verdict(f"advised.yaml -n {self.source.name}")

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
        forecast, advised, truth = forecasts[trial.source.name], trial.advised(), trial.installed()
        if forecast not in (truth, "undecided") or advised not in (truth, None) or truth == "error":
            outcome = "WRONG"
        else:
            outcome = "undecided" if forecast == "undecided" else "same"
        counts[outcome] += 1
        verdicts = f"files: {forecast:9}  installed: {truth:9}  advised: {advised or '-':9}"
        print(f"{outcome:9}  {trial.source.name:22}  {verdicts}  {' '.join(trial.source.features)}", flush=True)
    print(", ".join(f"{count} {outcome.lower()}" for outcome, count in counts.items()))
    return counts["WRONG"] == 0 and 4 * counts["undecided"] <= len(trials)


def main(build: str, program: str, *seeds: str) -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    results = Path(build, "results", "rendering")
    shutil.rmtree(results, ignore_errors=True)
    results.mkdir(parents=True)
    sources = [drawn(int(seed)) for seed in seeds or range(40)]
    with tempfile.TemporaryDirectory() as scratch:
        plane = ControlPlane(Path(build, "tools"), Path(scratch))
        try:
            plane.start()
            prepare(plane, [source.name for source in sources])
            nodes = [{"apiVersion": "v1", "kind": "Node", **node} for node in plane.call("GET", "nodes")["items"]]
            (results / "nodes.yaml").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": nodes}))
            helms = itertools.cycle(["helm3", "helm4", "helm4", "helm3"])
            trials = [Trial(source, next(helms), results, plane, Path(program).resolve()) for source in sources]
            sys.exit(0 if compare(trials, results) else 1)
        finally:
            plane.stop()


if __name__ == "__main__":
    main(*sys.argv[1:])
