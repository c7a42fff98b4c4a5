"""Stands in for the scheduler and the kubelet of one namespace: each pod is a process with a loopback address."""

import base64
import hashlib
import re
import shlex
import subprocess
import threading
import traceback

# kubectl exec is the only call that needs a kubelet. The first line counts the calls.
KUBECTL = """echo "$*" | head -n 1 >>"$CASE_FOLDER/kubectl.log"
case " $* " in *" exec "*" -- "*) ;; *) exec "$TOOLS/kubernetes/bin/kubectl" "$@" ;; esac
while [ "$1" != -- ]; do
    case $1 in pod/* | cache-*) pod=${1#pod/} ;; esac
    shift
done
shift
. "$PODS/$pod/environment"
for word; do
    shift
    case $word in */secrets/*) word=${word%%/secrets/*}$PODS/$pod/secrets/${word#*/secrets/} ;; esac
    set -- "$@" "$word"
done
exec "$@"
"""
SERVER = 'exec "$PROGRAM-server" "$@" --bind "$POD_IP" --bind-source-addr "$POD_IP"\n'
CLIENT = 'exec "$PROGRAM-cli" -h "$POD_IP" "$@"\n'
SCRIPTS = {
    "kubectl": KUBECTL,
    "redis-server": SERVER,
    "valkey-server": SERVER,
    "redis-cli": CLIENT,
    "valkey-cli": CLIENT,
}


class PodRunner(threading.Thread):
    def __init__(self, plane, namespace, network, programs):
        super().__init__(daemon=True)
        self.plane = plane
        self.namespace = namespace
        self.network = network
        self.folder = plane.folder / namespace
        self.processes = {}
        self.started = []
        # Pods wait for their claims, and keep their files on those volumes.
        self.uses_volumes = False
        # Functions that run once, just before the server of that pod starts.
        self.before_start = {}
        self.stopping = threading.Event()
        self.programs = programs
        programs.mkdir(parents=True)
        for name, text in SCRIPTS.items():
            (programs / name).write_text(f"#!/bin/sh\n{text}")
            (programs / name).chmod(0o755)

    def call(self, method, path, body=None):
        return self.plane.call(method, f"namespaces/{self.namespace}/{path}", body)

    def address(self, ordinal):
        return f"{self.network}.{ordinal + 1}"

    def run(self):
        while not self.stopping.wait(0.5):
            try:
                for pod in self.call("GET", "pods")["items"]:
                    self.tend(pod)
            except OSError:
                traceback.print_exc()

    def stop(self):
        self.stopping.set()
        if self.is_alive():
            self.join()
        for process in self.processes.values():
            process.kill()
            process.wait()

    def tend(self, pod):
        name = pod["metadata"]["name"]
        ordinal = int(name.rpartition("-")[2])
        process = self.processes.get(ordinal)
        if "deletionTimestamp" in pod["metadata"]:
            if process and process.poll() is None:
                process.terminate()
            else:
                self.call("DELETE", f"pods/{name}?gracePeriodSeconds=0")
        elif "nodeName" not in pod["spec"]:
            if self.uses_volumes and not self.mount_volume(name):
                return
            target = {"kind": "Node", "name": f"node{ordinal % 4}"}
            self.call("POST", f"pods/{name}/binding", {"metadata": {"name": name}, "target": target})
        elif pod["spec"]["containers"][0]["image"].endswith(":broken"):
            self.report(pod, ordinal, {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "ready": False})
        elif process is None or process.poll() is not None:
            self.before_start.pop(ordinal, lambda: None)()
            process = self.processes[ordinal] = self.launch(pod, ordinal)
            self.started.append(ordinal)
            self.report(pod, ordinal, {"state": {"running": {}}, "ready": True, "containerID": f"pid://{process.pid}"})

    def mount_volume(self, pod):
        claims = self.call("GET", f"persistentvolumeclaims?fieldSelector=metadata.name%3Ddata-{pod}")["items"]
        if not claims or "deletionTimestamp" in claims[0]["metadata"] or "volumeName" not in claims[0]["spec"]:
            return False
        volume, link = self.folder / claims[0]["spec"]["volumeName"], self.folder / pod / "data"
        for folder in (volume, link.parent):
            folder.mkdir(parents=True, exist_ok=True)
        link.unlink(missing_ok=True)
        link.symlink_to(volume)
        return True

    def report(self, pod, ordinal, container):
        status = {
            "phase": "Running",
            "podIP": self.address(ordinal),
            "conditions": [{"type": "Ready", "status": str(container["ready"])}],
            "containerStatuses": [{"name": "redis", **container}],
        }
        self.call("PATCH", f"pods/{pod['metadata']['name']}/status", {"status": status})

    def secret(self, name):
        data = self.call("GET", f"secrets/{name}")["data"]
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def files_of(self, volume):
        if "configMap" in volume:
            return self.call("GET", f"configmaps/{volume['configMap']['name']}")["data"]
        return self.secret(volume["secret"]["secretName"]) if "secret" in volume else {}

    def launch(self, pod, ordinal):
        """As with a kubelet, a restarted container gets the current contents of its ConfigMaps."""
        container = pod["spec"]["containers"][0]
        root = self.folder / pod["metadata"]["name"]
        mounts = {mount["name"]: mount["mountPath"] for mount in container["volumeMounts"]}

        def relocate(text):
            return re.sub("|".join(mounts.values()), lambda path: f"{root}{path[0]}", text)

        for volume in pod["spec"]["volumes"]:
            folder = root / mounts[volume["name"]].lstrip("/")
            folder.mkdir(parents=True, exist_ok=True)
            for name, text in self.files_of(volume).items():
                (folder / name).write_text(relocate(text))
        if not self.uses_volumes and not (root / "data/nodes.conf").exists():
            # Saved plans name the node IDs.
            node = hashlib.sha1(root.name.encode()).hexdigest()
            (root / "data/nodes.conf").write_text(f"{node} :0@0 myself,master - 0 0 0 connected\n")
        product = "valkey" if "valkey" in container["image"] else "redis"
        variables = {
            "PATH": f"{self.programs}:/usr/bin:/bin",
            "POD_IP": self.address(ordinal),
            "PROGRAM": f"{self.plane.tools}/{product}/bin/{product}",
        }
        for entry in container["env"]:
            source = entry.get("valueFrom", {}).get("secretKeyRef")
            variables[entry["name"]] = (
                self.secret(source["name"])[source["key"]] if source else relocate(entry["value"])
            )
        lines = [f"export {name}={shlex.quote(value)}\n" for name, value in variables.items()]
        (root / "next").write_text("".join(lines))
        (root / "next").replace(root / "environment")
        words = container["command"] + container.get("args", [])
        command = [re.sub(r"\$\((\w+)\)", lambda name: variables[name[1]], relocate(word)) for word in words]
        with open(root / "log", "a") as log:
            return subprocess.Popen(command, env=variables, cwd=root, stdout=log, stderr=log)
