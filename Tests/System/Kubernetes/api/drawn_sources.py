"""Draws charts and kustomizations whose verdict depends on how they are rendered. See rendering.py."""

import json
import random
from dataclasses import dataclass, field

# The cluster has the first of each pair, and lacks the second.
NAMESPACES = ("mesh", "no-mesh")
ADD_ON_APIS = ("example.org/v1", "absent.example.org/v1")

APART = {
    "podAntiAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": [
            {
                "topologyKey": "kubernetes.io/hostname",
                "labelSelector": {"matchExpressions": [{"key": "app", "operator": "In", "values": ["stock"]}]},
            }
        ]
    }
}


@dataclass
class Source:
    name: str
    files: dict[str, str] = field(default_factory=dict)
    features: list[str] = field(default_factory=list)
    # The arguments of rehearse, and the commands that install the same files.
    arguments: str = ""
    preparation: list[str] = field(default_factory=list)
    install: list[str] = field(default_factory=list)

    def add(self, path: str, *documents: dict | list) -> None:
        self.files[path] = "---\n".join(json.dumps(document, indent=1) + "\n" for document in documents)


def manifest(api: str, kind: str, name: str, **fields: dict) -> dict:
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name}, **fields}


def policy(name: str, labels: dict, *, blocks: bool, annotations: dict | None = None) -> dict:
    """A policy that blocks admits only clients, and so not the cluster bus. Any other admits everything."""
    spec = {"podSelector": {"matchLabels": labels}, "ingress": [{"ports": [{"port": 6379}]} if blocks else {}]}
    result = manifest("networking.k8s.io/v1", "NetworkPolicy", name, spec=spec)
    result["metadata"]["annotations"] = annotations or {}
    return result


def configuration(timeout: int | str) -> str:
    return f"cluster-enabled yes\nappendonly yes\nprotected-mode no\ndir /data\ncluster-node-timeout {timeout}\n"


def servers(name: str, labels: dict, affinity: dict | str) -> list[dict]:
    container = {
        "name": "redis",
        "image": "redis:7.2.8",
        "command": ["redis-server", "/conf/redis.conf"],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}, {"name": "conf", "mountPath": "/conf"}],
    }
    pod = {"affinity": affinity, "containers": [container], "volumes": [{"name": "conf", "configMap": {"name": name}}]}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    spec = {
        "serviceName": name,
        "replicas": 6,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    service = {"clusterIP": "None", "selector": labels, "ports": [{"name": "redis", "port": 6379}]}
    return [manifest("v1", "Service", name, spec=service), manifest("apps/v1", "StatefulSet", name, spec=spec)]


def condition(draw: random.Random, source: Source) -> str:
    """A template's condition, which is true in about half of the installs."""
    add_on, namespace = draw.choice(ADD_ON_APIS), draw.choice(NAMESPACES)
    kind = draw.choice(["networking.k8s.io/v1/NetworkPolicy", "policy/v1/PodDisruptionBudget", "apps/v1/StatefulSet"])
    version = draw.choice(["<1.35-0", ">=1.35-0", ">=1.30-0", "<1.21-0", "~1.34.2-0"])
    conditions = {
        "value": (5, ".Values.flag"),
        "version": (4, f'semverCompare "{version}" .Capabilities.KubeVersion.Version'),
        "kind": (3, f'.Capabilities.APIVersions.Has "{kind}"'),
        "install": (1, ".Release.IsInstall"),
        "namespace": (1, f'eq .Release.Namespace "{draw.choice([source.name, "other"])}"'),
        "release": (1, f'eq .Release.Name "{draw.choice(["shop", "other"])}"'),
        "full-name": (1, f'eq (printf "%s-stock" .Release.Name) "{draw.choice(["shop", "other"])}-stock"'),
        "removed-api": (1, '.Capabilities.APIVersions.Has "policy/v1beta1"'),
        "add-on": (1, f'.Capabilities.APIVersions.Has "{add_on}"'),
        "lookup": (2, f'lookup "v1" "Namespace" "" "{namespace}"'),
    }
    name = draw.choices(list(conditions), [weight for weight, _ in conditions.values()])[0]
    source.features.append(name)
    return f"not ({conditions[name][1]})" if draw.random() < 0.4 else conditions[name][1]


def chart(draw: random.Random, source: Source) -> None:
    labels = {"app": "stock", "release": "{{ .Release.Name }}"}
    affinity, timeout = json.dumps(APART), "5000"
    blocking = policy("clients", {"app": "stock"}, blocks=True)
    effect = draw.choice(["block", "allow", "affinity", "timeout", "hook", "subchart", "outside"])
    source.features.append(effect)
    about: dict = {"apiVersion": "v2", "name": "stock", "version": "1.0.0"}
    if effect in ("block", "allow"):
        extra = json.dumps(policy("extra", {"app": "stock"}, blocks=effect == "block"))
        source.files["chart/templates/extra.yaml"] = f"{{{{ if {condition(draw, source)} }}}}\n{extra}\n{{{{ end }}}}\n"
    elif effect == "affinity":
        affinity = f"{{{{ if {condition(draw, source)} }}}} {affinity} {{{{ else }}}} null {{{{ end }}}}"
    elif effect == "timeout":
        source.files["chart/templates/_timeout.tpl"] = (
            f"{{{{ define `timeout` }}}}{{{{ if {condition(draw, source)} }}}}5000{{{{ else }}}}30000"
            "{{ end }}{{ end }}"
        )
        timeout = "{{ include `timeout` . }}"
    elif effect == "hook":
        events = draw.choice(["pre-install", "post-install", "pre-delete", "post-rollback", "pre-upgrade", "test"])
        removal = draw.choice(["before-hook-creation", "before-hook-creation", "hook-succeeded"])
        source.features += [events, removal]
        annotations = {"helm.sh/hook": events, "helm.sh/hook-delete-policy": removal}
        source.add("chart/templates/hook.yaml", policy("hook", {"app": "stock"}, blocks=False, annotations=annotations))
    elif effect == "subchart":
        about["dependencies"] = [{"name": "net", "version": "1.0.0", "condition": "flag"}]
        source.add("chart/charts/net/Chart.yaml", {"apiVersion": "v2", "name": "net", "version": "1.0.0"})
        source.add("chart/charts/net/templates/policy.yaml", blocking)
    else:
        outside = policy("outside", {"release": draw.choice(["shop", "other"])}, blocks=True)
        outside["metadata"]["namespace"] = source.name
        source.add("policy.yaml", outside)
        source.install.append("kubectl apply -f policy.yaml")
    if effect in ("allow", "hook"):
        source.add("chart/templates/policy.yaml", blocking)
    name = "{{ .Release.Name }}-stock"
    settings = manifest("v1", "ConfigMap", name, data={"redis.conf": configuration(timeout)})
    source.add("chart/templates/servers.yaml", settings, *servers(name, labels, "AFFINITY"))
    text = source.files["chart/templates/servers.yaml"]
    source.files["chart/templates/servers.yaml"] = text.replace('"AFFINITY"', affinity)
    source.add("chart/Chart.yaml", about)
    source.add("chart/values.yaml", {"flag": draw.random() < 0.5})
    source.add("site.yaml", {"flag": draw.random() < 0.5})
    install_chart(draw, source)


def install_chart(draw: random.Random, source: Source) -> None:
    path = "chart"
    if draw.random() < 0.25:
        source.preparation.append("helm package chart")
        path = "stock-1.0.0.tgz"
    values = draw.choice(["", "-f site.yaml"])
    # Users sometimes leave out these options.
    names = [option for option in ("--release shop", f"-n {source.name}") if draw.random() < 0.75]
    outside = "policy.yaml" if "policy.yaml" in source.files else ""
    source.arguments = " ".join([draw.choice(["", "--chart"]), path, outside, values, *names])
    source.install.append(f"helm install shop ./{path} -n {source.name} {values}")


def change_overlay(feature: str, draw: random.Random, source: Source, overlay: dict, base: dict) -> None:
    stock = {"kind": "StatefulSet"}
    blocking = policy("clients", {"app": "stock"}, blocks=True)
    if feature == "labels":
        source.add("repo/base/tier.yaml", policy("tier", {"tier": "data"}, blocks=True))
        base["resources"].append("tier.yaml")
        overlay["labels"] = [{"pairs": {"tier": "data"}, "includeTemplates": draw.random() < 0.5}]
    elif feature == "common-labels":
        overlay["commonLabels"] = {draw.choice(["app", "team"]): "shop"}
    elif feature == "prefix":
        overlay["namePrefix"] = "live-"
    elif feature == "patch":
        path = draw.choice(["/spec/template/spec/affinity", "/spec/template/spec/containers/0/image"])
        change = {"op": "remove"} if path.endswith("affinity") else {"op": "replace", "value": "redis:7.4.2"}
        overlay.setdefault("patches", []).append({"target": stock, "patch": json.dumps([{"path": path, **change}])})
    elif feature == "generator":
        source.files["repo/live/redis.conf"] = configuration(draw.choice([3000, 30000]))
        overlay["configMapGenerator"] = [{"name": "stock", "behavior": "replace", "files": ["redis.conf"]}]
    elif feature == "component":
        component = {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "resources": ["net.yaml"]}
        source.add("repo/net/kustomization.yaml", component)
        source.add("repo/net/net.yaml", policy("component", {"app": "stock"}, blocks=True))
        overlay["components"] = draw.choice([[], ["../net"]])
    elif feature == "local-config":
        annotations = {"config.kubernetes.io/local-config": draw.choice(["true", "false"])}
        source.add("repo/base/local.yaml", blocking, policy("all", {}, blocks=False, annotations=annotations))
        base["resources"].append("local.yaml")
    elif feature == "deletion":
        source.add("repo/base/old.yaml", policy("old", {"app": "stock"}, blocks=draw.random() < 0.7))
        base["resources"].append("old.yaml")
        deletion = {**manifest("networking.k8s.io/v1", "NetworkPolicy", "old"), "$patch": "delete"}
        overlay.setdefault("patches", []).append({"patch": json.dumps(deletion)})
    elif feature == "unlisted":
        source.add("repo/live/draft.yaml", policy("draft", {}, blocks=draw.random() < 0.5))
    elif feature == "second":
        source.add("repo/platform/policy.yaml", policy("platform", {"app": "web"}, blocks=True))
        target = draw.choice(["stock", "api"])
        patch = json.dumps([{"op": "replace", "path": "/spec/podSelector/matchLabels/app", "value": target}])
        second = {"resources": ["policy.yaml"], "patches": [{"target": {"name": "platform"}, "patch": patch}]}
        source.add("repo/platform/kustomization.yaml", {**second, "namespace": source.name})
        source.install.append("kubectl apply -k repo/platform")


def kustomization(draw: random.Random, source: Source) -> None:
    generator = {"name": "stock", "files": ["redis.conf"]}
    base = {"resources": ["servers.yaml"], "configMapGenerator": [generator]}
    overlay: dict = {"resources": ["../base"]}
    source.files["repo/base/redis.conf"] = configuration(5000)
    source.add("repo/base/servers.yaml", *servers("stock", {"app": "stock"}, APART))
    features = "labels common-labels prefix patch generator component local-config deletion unlisted second"
    source.features = draw.sample(features.split(), draw.randint(1, 3))
    for feature in source.features:
        change_overlay(feature, draw, source, overlay, base)
    if draw.random() < 0.75:
        overlay["namespace"] = source.name
    source.add("repo/base/kustomization.yaml", base)
    source.add("repo/live/kustomization.yaml", overlay)
    paths = ["repo"] if "second" in source.features else ["repo", "repo/live", "repo/live/kustomization.yaml"]
    source.arguments = draw.choice(paths)
    source.install.append(f"kubectl apply -k repo/live -n {source.name}")


def drawn(seed: int) -> Source:
    """Even seeds give charts, and odd ones kustomizations."""
    generate = kustomization if seed % 2 else chart
    source = Source(f"{generate.__name__}-{seed}")
    generate(random.Random(seed), source)
    return source
