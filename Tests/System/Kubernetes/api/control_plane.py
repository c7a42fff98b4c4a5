"""etcd, kube-apiserver and the controllers of StatefulSets and claims, on a loopback address of their own.

NETWORK sets its first two numbers, such as 127.5.
"""

import http.client
import json
import os
import secrets
import ssl
import subprocess
import threading
import time

from contents import ReplyError


def wait_until(condition, seconds=180):
    deadline = time.monotonic() + seconds
    while True:
        try:
            if condition():
                return
        except (OSError, ReplyError):
            pass
        assert time.monotonic() < deadline, f"waited for {seconds} s"
        time.sleep(0.3)


class ControlPlane:
    def __init__(self, tools, folder):
        self.tools = tools
        self.folder = folder
        self.network = os.environ.get("NETWORK", f"127.{1 + secrets.randbelow(254)}")
        self.address = f"{self.network}.0.1"
        self.url = f"https://{self.address}:6443"
        self.kubeconfig = folder / "kubeconfig"
        self.token = secrets.token_hex(16)
        self.processes = []
        # The last connection of each thread.
        self.idle = threading.local()

    def launch(self, program, options):
        with open(self.tools.parent / f"{program}.log", "w") as log:
            command = [self.tools / "kubernetes/bin" / program, *options.split()]
            self.processes.append(subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log))

    def write_credentials(self):
        request = "openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=test -addext"
        command = [*request.split(), f"subjectAltName=IP:{self.address}"]
        subprocess.run(command, cwd=self.folder, check=True, capture_output=True)
        self.context = ssl.create_default_context(cafile=self.folder / "cert.pem")
        (self.folder / "tokens.csv").write_text(f"{self.token},admin,admin,system:masters\n")
        config = {
            "current-context": "test",
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
            "clusters": [{"name": "test", "cluster": {"server": self.url, "certificate-authority": "cert.pem"}}],
            "users": [{"name": "admin", "user": {"token": self.token}}],
        }
        self.kubeconfig.write_text(json.dumps({"apiVersion": "v1", "kind": "Config", **config}))

    def start(self):
        self.write_credentials()
        etcd = f"http://{self.address}:2379"
        self.launch(
            "etcd",
            f"--data-dir etcd --unsafe-no-fsync --listen-client-urls {etcd} --advertise-client-urls {etcd} "
            f"--listen-peer-urls http://{self.address}:2380",
        )
        self.launch(
            "kube-apiserver",
            f"--etcd-servers {etcd} --bind-address {self.address} --advertise-address {self.address} --cert-dir . "
            "--endpoint-reconciler-type none --tls-cert-file cert.pem --tls-private-key-file key.pem "
            "--token-auth-file tokens.csv --authorization-mode RBAC --disable-admission-plugins "
            f"ServiceAccount,TaintNodesByCondition --service-account-issuer {self.url} "
            "--service-account-key-file key.pem --service-account-signing-key-file key.pem",
        )
        # The controller manager exits if the API server is not healthy within 10 s.
        probe = [self.tools / "kubernetes/bin/kubectl", "--kubeconfig", self.kubeconfig, "get", "--raw", "/readyz"]
        wait_until(lambda: self.call("GET", "namespaces/default"))
        wait_until(lambda: subprocess.run(probe, capture_output=True, check=False).returncode == 0)
        self.launch(
            "kube-controller-manager",
            "--kubeconfig kubeconfig --leader-elect=false --secure-port 0 "
            "--controllers statefulset,garbagecollector,persistentvolume-binder,pvc-protection,resourcequota",
        )
        room = {"cpu": "16", "memory": "64Gi", "pods": "110"}
        for name in ("node0", "node1", "node2", "node3"):
            status = {"allocatable": room, "conditions": [{"type": "Ready", "status": "True"}]}
            status["nodeInfo"] = {"kubeletVersion": "v1.34.3"}
            metadata = {"name": name, "labels": {"kubernetes.io/hostname": name}}
            self.call("POST", "nodes", {"metadata": metadata, "status": status})

    def call(self, method, path, body=None):
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        data = None if body is None else json.dumps(body).encode()
        connection = vars(self.idle).pop("connection", None)
        if connection is None or time.monotonic() > self.idle.until:
            connection = http.client.HTTPSConnection(self.address, 6443, timeout=60, context=self.context)
        connection.request(method, path if path.startswith("/") else f"/api/v1/{path}", data, headers)
        response = connection.getresponse()
        answer = response.read()
        self.idle.connection = connection
        self.idle.until = time.monotonic() + 10
        if response.status >= 400:
            raise OSError(answer)
        return json.loads(answer)

    def stop(self):
        for process in self.processes:
            process.kill()
            process.wait()
