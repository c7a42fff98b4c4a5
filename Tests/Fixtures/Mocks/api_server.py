"""A Kubernetes API server for KubectlTests: three workers and a StatefulSet of six pods.

It refuses to list PodDisruptionBudgets and answers only GET. It prints its port, and logs requests to standard error.
"""

import http.server
import json
import sys

LABELS = {"app": "redis"}
POD = {"metadata": {"labels": LABELS}, "spec": {"containers": [{
    "name": "redis", "image": "redis:7.2",
    "args": ["--cluster-enabled", "yes", "--cluster-node-timeout", "5000"]}]}}
SET = {"kind": "StatefulSet", "apiVersion": "apps/v1", "metadata": {"name": "redis", "namespace": "prod"},
       "spec": {"replicas": 6, "serviceName": "redis", "selector": {"matchLabels": LABELS}, "template": POD}}
NODES = [{"kind": "Node", "apiVersion": "v1", "metadata": {"name": f"w{n}"},
          "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "50"}}} for n in range(3)]
CORE = {"nodes": ("Node", False), "namespaces": ("Namespace", False), "pods": ("Pod", True),
        "persistentvolumeclaims": ("PersistentVolumeClaim", True), "services": ("Service", True),
        "persistentvolumes": ("PersistentVolume", False), "configmaps": ("ConfigMap", True)}
SHORT = {"persistentvolumeclaims": ["pvc"], "persistentvolumes": ["pv"], "services": ["svc"],
         "configmaps": ["cm"], "statefulsets": ["sts"], "deployments": ["deploy"], "replicasets": ["rs"],
         "storageclasses": ["sc"], "poddisruptionbudgets": ["pdb"]}
GROUPS = {"apps/v1": {"statefulsets": ("StatefulSet", True), "deployments": ("Deployment", True),
                      "replicasets": ("ReplicaSet", True)},
          "storage.k8s.io/v1": {"storageclasses": ("StorageClass", False)},
          "networking.k8s.io/v1": {"networkpolicies": ("NetworkPolicy", True)},
          "policy/v1": {"poddisruptionbudgets": ("PodDisruptionBudget", True)}}
ITEMS = {"statefulsets": [SET], "nodes": NODES}


def resources(version, kinds):
    return {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": version, "resources": [
        {"name": name, "singularName": "", "kind": kind, "namespaced": is_namespaced, "verbs": ["get", "list"],
         "shortNames": SHORT.get(name, [])} for name, (kind, is_namespaced) in kinds.items()]}


def answer(path):
    if path == "/api":
        return 200, {"kind": "APIVersions", "versions": ["v1"]}
    if path == "/apis":
        groups = [{"name": v.split("/")[0], "versions": [{"groupVersion": v, "version": "v1"}],
                   "preferredVersion": {"groupVersion": v, "version": "v1"}} for v in GROUPS]
        return 200, {"kind": "APIGroupList", "apiVersion": "v1", "groups": groups}
    if path == "/api/v1":
        return 200, resources("v1", CORE)
    if path.removeprefix("/apis/") in GROUPS:
        return 200, resources(path.removeprefix("/apis/"), GROUPS[path.removeprefix("/apis/")])
    name = path.split("/")[-1]
    if name == "poddisruptionbudgets":
        return 403, {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Forbidden",
                     "message": "you may not list them", "code": 403}
    kind = next(kinds[name][0] for kinds in [CORE, *GROUPS.values()] if name in kinds)
    version = next((v for v, kinds in GROUPS.items() if name in kinds), "v1")
    return 200, {"kind": kind + "List", "apiVersion": version, "metadata": {}, "items": ITEMS.get(name, [])}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        code, body = answer(self.path.split("?")[0])
        text = json.dumps(body).encode()
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *words):
        print(self.command, self.path.split("?")[0], file=sys.stderr, flush=True)


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
