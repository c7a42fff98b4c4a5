"""A cluster in the Kubernetes lab, and its faults."""
import contextlib
import os
import shutil
import signal
import subprocess
import threading
from pathlib import Path
from typing import NamedTuple

import manifests
from client import ServerError
from cluster import Cluster, wait_until
from containers import find_container
from lab import NAMESPACE, STATE, Lab, create, kubectl
from plan import Fault, Plan
from pod_logs import LogCollector

WATCHED = '{.metadata.name},{.status.podIP},{.spec.nodeName},{.metadata.uid},{.metadata.deletionTimestamp}{"\\n"}'


class Pod(NamedTuple):
    worker: str
    uid: str
    deleted_at: str


def start_kubectl(*words: str, output: int = subprocess.DEVNULL) -> subprocess.Popen[str]:
    return subprocess.Popen(["kubectl", "--namespace", NAMESPACE, *words], stdout=output, text=True)


class Pods(Cluster):
    def __init__(self, plan: Plan, lab: Lab) -> None:
        lab.prepare(plan.engine)
        super().__init__(plan, list(lab.workers))
        self.lab = lab
        self.import_options = ["--kubernetes", "app=cache", "--namespace", NAMESPACE]
        self.pods: dict[int, Pod] = {}
        # The commands that run until a drain or a rollout has finished, or a dead worker is NotReady.
        self.operations: list[subprocess.Popen[str]] = []
        self.logs = LogCollector(self.workers)
        self.watch = start_kubectl("get", "pods", "--watch", "-o", f"jsonpath={WATCHED}", output=subprocess.PIPE)
        threading.Thread(target=self.follow_pods, daemon=True).start()

    def follow_pods(self) -> None:
        for line in self.watch.stdout:
            name, address, *fields = line.strip().split(",")
            server = int(name.removeprefix("cache-"))
            self.addresses[server], self.pods[server] = address, Pod(*fields)

    def start_all(self) -> None:
        """The first pods are placed as planned. The scheduler places their replacements."""
        kubectl("cordon", *self.workers)
        create(manifests.objects(self.plan, self.workers))
        wait_until("the pods exist", lambda: len(self.pods) == len(self.plan.servers))
        wait_until("the claims are bound", lambda: kubectl("get", "pvc").count("Bound") == len(self.pods), interval=0.5)
        create(manifests.bindings(self.plan, self.workers))
        kubectl("uncordon", *self.workers)
        kubectl("rollout", "status", "statefulset/cache", "--timeout=120s")
        # The events of this setup and of earlier trials would look like faults.
        for namespace in (NAMESPACE, "default"):
            kubectl("delete", "--raw", f"/api/v1/namespaces/{namespace}/events")

    def inject(self, fault: Fault) -> None:
        match fault.verb:
            case "delete":
                kubectl("delete", "pod", f"cache-{fault.servers[0]}", "--wait=false", "--ignore-not-found")
            case "deleteClaim":
                kubectl("delete", f"pvc/data-cache-{fault.servers[0]}", f"pod/cache-{fault.servers[0]}", "--wait=false")
            case "rollout":
                kubectl("rollout", "restart", "statefulset/cache")
                self.operations.append(start_kubectl("rollout", "status", "statefulset/cache"))
            case "drain":
                self.operations.append(start_kubectl("drain", self.workers[fault.worker]))
            case "crash":
                worker = self.workers[fault.worker]
                self.lab.power_off(worker)
                self.operations.append(start_kubectl("wait", f"node/{worker}", "--for=condition=Ready=Unknown",
                                                     "--timeout=5m"))
            case _:
                self.hit_container(fault.verb, fault.servers[0])

    def hit_container(self, verb: str, server: int) -> None:
        container = find_container(self.pods[server].worker, self.pods[server].uid)
        if container is None:
            self.note(f"{verb} found no running container", [server])
        elif verb == "freeze":
            os.kill(container.pid, signal.SIGSTOP)
        else:
            container.remove_headroom()
            # The script writes no key. A server that is loading refuses it, and exceeds the limit by itself.
            with contextlib.suppress(OSError, ServerError):
                self.call(server, "EVAL", "return #string.rep(string.rep('x', 1e6), 500)", 0)

    def survivors(self) -> list[int]:
        return [server for server, pod in self.pods.items() if not pod.worker or pod.worker in self.lab.workers]

    def is_changing(self) -> bool:
        return (any(operation.poll() is None for operation in self.operations)
                or any(self.pods[server].deleted_at for server in self.survivors()))

    def save_evidence(self, folder: Path) -> None:
        self.logs.finish(folder / "logs")
        (folder / "dump.yaml").write_text(kubectl("get", "nodes,pods,pvc,pv,svc,cm,sts", "-o", "yaml"))
        (folder / "events.json").write_text(kubectl("get", "events", "--all-namespaces", "-o", "json"))
        (folder / "kubectl-logs").mkdir()
        for server in self.survivors():
            command = ["logs", f"cache-{server}", "--prefix", "--timestamps", "--request-timeout=5s"]
            text = kubectl(*command, "--previous", check=False) + kubectl(*command, check=False)
            (folder / f"kubectl-logs/cache-{server}.log").write_text(text)

    def remove(self) -> None:
        """Clears the lab for the next trial, without waiting for graceful shutdowns."""
        for process in [self.watch, *self.operations]:
            process.kill()
            process.wait()
        kubectl("delete", "sts,pods,pvc,pv,svc,cm", "--selector=app=cache", "--force", "--wait=false")
        for pod in self.pods.values():
            if container := find_container(pod.worker, pod.uid):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(container.pid, signal.SIGKILL)
        for worker in set(self.workers) - set(self.lab.workers):
            kubectl("delete", "node", worker)
        kubectl("uncordon", *self.lab.workers)
        wait_until("the objects are gone", lambda: not kubectl("get", "pods,pvc,pv", "-o", "name"), interval=0.5)
        for volume in (STATE / "volumes").iterdir():
            shutil.rmtree(volume, ignore_errors=True)
