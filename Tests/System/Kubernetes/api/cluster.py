"""The namespace, the files and the servers of one case."""

import hashlib
import json
import secrets
import shutil
import subprocess
import threading
from collections.abc import Callable
from pathlib import Path

import contents
from control_plane import wait_until
from pod_runner import PodRunner

TESTS = Path(__file__).resolve().parents[1]
SET = "manifests/statefulset.yaml"
CONFIG = "manifests/config.yaml"
VERIFIED = "the result is verified"
NOT_CHECKED = "with keys not checked"


class Cluster:
    def __init__(self, plane, folder, number, program):
        self.name = folder.name
        self.folder = folder
        self.password = f"it's $ {secrets.token_hex(8)}"
        shutil.rmtree(folder, ignore_errors=True)
        self.programs = folder / "bin"
        self.pods = PodRunner(plane, self.name, f"{plane.network}.{number}", self.programs)
        (self.programs / "rehearse").symlink_to(program)
        (self.programs / "kubectl-rehearse").symlink_to(TESTS.parents[2] / "packaging/kubectl-rehearse")
        config = json.loads(plane.kubeconfig.read_text())
        config["contexts"][0]["context"]["namespace"] = self.name
        kubeconfig = plane.folder / f"{self.name}.json"
        kubeconfig.write_text(json.dumps(config))
        # Nothing is inherited, so no call can reach another cluster.
        self.variables = {
            "PATH": f"{self.programs}:/usr/bin:/bin",
            "HOME": plane.folder,
            "KUBECONFIG": kubeconfig,
            "TOOLS": plane.tools,
            "PODS": self.pods.folder,
            "CASE_FOLDER": folder,
            "WAIT_SECONDS": "120",
            "REDIRECT_SECONDS": "2",
            # kubectl starts thousands of times, and spends a sixth of its time on threads and garbage collection.
            "GOGC": "off",
            "GOMAXPROCS": "1",
        }
        for part in ("manifests", "chart"):
            shutil.copytree(TESTS / part, folder / part)
        for file in (folder / "manifests").iterdir():
            self.edit(file, "namespace: shop", f"namespace: {self.name}")
        self.edit(SET, "redis:8.8.0", "redis:7.2.11")
        self.edit("chart/values.yaml", "redis:8.8.0", "redis:7.2.11")
        for file in (CONFIG, "chart/templates/others.yaml"):
            self.configure("repl-diskless-sync-delay 0", file)
        plane.call("POST", "namespaces", {"metadata": {"name": self.name}})
        self.pods.call("POST", "secrets", {"metadata": {"name": "cache"}, "stringData": {"password": self.password}})

    def run(self, command, *expected, status=0):
        """Runs a shell command, whose output must have the expected texts."""
        with open(self.folder / "log", "a") as log:
            print(f"$ {command}", file=log, flush=True)
            result = subprocess.run(
                ["sh", "-c", f"exec 2>&1; {command}"],
                cwd=self.folder,
                env=self.variables,
                input="\n",
                stdout=subprocess.PIPE,
                text=True,
                check=False,
            )
            log.write(result.stdout)
        missing = [text for text in expected if text not in result.stdout]
        assert result.returncode == status and not missing, f"{command}: {result.returncode} {missing}\n{result.stdout}"
        return result.stdout

    def write(self, file, text):
        (self.folder / file).write_text(text)

    def edit(self, file, old, new):
        text = (self.folder / file).read_text()
        assert old in text, f"{file} lacks {old}"
        self.write(file, text.replace(old, new))

    def configure(self, line, file=CONFIG):
        self.edit(file, "    dir /data\n", f"    dir /data\n    {line}\n")

    def server(self, ordinal):
        return contents.Server(self.pods.address(ordinal), self.password)

    def servers(self):
        return [self.server(ordinal) for ordinal in range(len(self.pods.call("GET", "pods")["items"]))]

    def everywhere(self, *command):
        return [server(*command) for server in self.servers()]

    def deploy(self, command="kubectl apply -f manifests", shards=3, bus_port=16379):
        """The first pods become the masters. Keeps a copy of the manifests in the folder "old"."""
        self.pods.start()
        self.run(f"{command} && cp -r manifests old")
        wait_until(lambda: len(self.everywhere("PING")) == 2 * shards)
        servers = self.servers()
        for ordinal, server in enumerate(servers):
            server("CLUSTER", "SET-CONFIG-EPOCH", ordinal + 1)
            if ordinal < shards:
                server("CLUSTER", "ADDSLOTSRANGE", 16384 * ordinal // shards, 16384 * (ordinal + 1) // shards - 1)
            for earlier in range(ordinal):
                server("CLUSTER", "MEET", self.pods.address(earlier), 6379, bus_port)
        couples = list(zip(servers[:shards], servers[shards:], strict=True))
        wait_until(lambda: [replica("CLUSTER", "REPLICATE", master("CLUSTER", "MYID")) for master, replica in couples])
        wait_until(self.is_healthy)
        contents.fill(servers)
        self.remember()
        self.pods.started.clear()

    def is_healthy(self):
        views = self.everywhere("CLUSTER", "NODES")
        return (
            all(2 * view.count(b"slave") == view.count(b" connected") == len(views) for view in views)
            # A server that hears of a replica before it knows its master lists no master until the next ping.
            and not any(b"slave -" in view for view in views)
            and all(b"cluster_state:ok" in info for info in self.everywhere("CLUSTER", "INFO"))
            and not any(b"link_status:down" in info for info in self.everywhere("INFO", "replication"))
        )

    def remember(self):
        self.contents = contents.snapshot(self.servers())

    def expect_same_contents(self, *planned):
        found = contents.differences(self.contents, contents.snapshot(self.servers()), planned)
        assert not found, found[:10]

    def spec(self):
        return json.loads(self.run("kubectl get statefulset cache -o jsonpath={.spec}"))

    def expect_no_change(self, command):
        spec = self.spec()
        self.run(command)
        assert self.spec() == spec, f"{command} has changed the StatefulSet"

    def plan(self, sides="old manifests"):
        self.write("nodes.txt", self.server(0)("CLUSTER", "NODES").decode())
        kinds = "nodes,pods,statefulsets,services,configmaps" + (",pv,pvc,sc" if self.pods.uses_volumes else "")
        self.run(f"rm -rf fix; kubectl get {kinds} -o yaml >state.yaml")
        self.run(f"rehearse diff {sides} --on state.yaml --on nodes.txt --runs 1 --quiet --patch fix")

    def apply(self, options="", *expected, status=0):
        return self.run(f"rehearse apply fix --yes --no-forecast {options}", *expected, status=status)

    def write_plan(self, *steps: dict, precondition: str = "healthy") -> None:
        """A plan that changes no object."""
        plan = json.loads((TESTS / "api/released/fix/rehearse.plan").read_text())
        section = {"title": "Steps of the test", "steps": [*steps, {"verify": {}}]}
        plan |= {"precondition": precondition, "change": None, "sections": [section]}
        plan["kubernetes"]["namespace"] = self.name
        self.run("rm -rf fix; mkdir fix; kubectl delete configmap rehearse-apply-cache --ignore-not-found")
        self.write("fix/rehearse.plan", json.dumps(plan))

    def apply_around(self, action: Callable[[], object], *expected: str, status: int = 0) -> str:
        """Runs a plan that has one manual step, and calls the function while apply waits there."""
        self.run("rm -f waiting done")

        def act() -> None:
            wait_until((self.folder / "waiting").exists)
            try:
                action()
            finally:
                self.write("done", "")

        actor = threading.Thread(target=act, daemon=True)
        actor.start()
        answer = "until [ -e done ] || [ -e status ]; do sleep 0.2; done; echo"
        program = "rehearse apply fix --yes --no-forecast 2>&1; echo $? >status"
        follow = """while read -r line; do echo "$line"; case $line in MANUAL*) touch waiting ;; esac; done"""
        script = f"rm -f status; {{ {answer}; }} | {{ {program}; }} | {follow}; exit $(cat status)"
        return self.run(script, *expected, status=status)

    def expect_no_password(self):
        records = self.pods.call("GET", "configmaps?labelSelector=app.kubernetes.io/managed-by%3Drehearse")
        files = [file for file in self.folder.rglob("*") if file.is_file() and not file.is_symlink()]
        texts = [json.dumps(records)] + [file.read_text() for file in files]
        for secret in (self.password.split()[-1], hashlib.sha256(self.password.encode()).hexdigest()):
            assert not any(secret in text for text in texts), "the password or its hash was printed or saved"
