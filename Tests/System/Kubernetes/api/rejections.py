"""Changes each field of an example in turn. If the API server rejects the update, the gate must not pass."""

import copy
import json
import random

from cluster import TESTS

COLLECTIONS = {
    "StatefulSet": "/apis/apps/v1/namespaces/{}/statefulsets",
    "PodDisruptionBudget": "/apis/policy/v1/namespaces/{}/poddisruptionbudgets",
    "Service": "/api/v1/namespaces/{}/services",
    "ConfigMap": "/api/v1/namespaces/{}/configmaps",
}


def changes(value, path=()):
    """For each scalar, a similar value and an invalid one."""
    if isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield from changes(value[key], (*path, key))
    elif isinstance(value, str):
        yield from ((path, f"{value}x"), (path, "Not valid!"))
    elif isinstance(value, int):
        yield from ((path, value + 1), (path, -1))


def changed(document, path, value):
    document = parent = copy.deepcopy(document)
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value
    return document


def rejected_updates(limit, cluster):
    example = TESTS.parents[2] / "models/valkey-three-zones/kubernetes"
    lines = cluster.run(f"kubectl patch --local -f '{example}' --type merge -p {{}} -o jsonpath='{{@}}{{\"\\n\"}}'")
    objects = [item for item in map(json.loads, lines.splitlines()) if item["kind"] in COLLECTIONS]
    rejected, count = [], 0
    for index, item in enumerate(objects):
        item["metadata"]["namespace"] = cluster.name
        collection = COLLECTIONS[item["kind"]].format(cluster.name)
        cluster.pods.plane.call("POST", collection, item)
        for path, value in changes(item):
            # Another name is another object, and no update.
            if path in (("kind",), ("metadata", "name"), ("metadata", "namespace")):
                continue
            count += 1
            target = f"{collection}/{item['metadata']['name']}?dryRun=All&fieldValidation=Strict"
            try:
                cluster.pods.plane.call("PATCH", target, changed(item, path, value))
            except OSError:
                rejected.append(((index, *path), value))
    assert 0 < len(rejected) < count
    cluster.write("old.yaml", "\n---\n".join(map(json.dumps, objects)))
    gate = "rehearse diff old.yaml {} --fail-on worse --runs 1 --quiet"
    cluster.run(gate.format("old.yaml"))
    chosen, passed = random.Random(1).sample(rejected, limit or len(rejected)), []
    for path, value in chosen:
        cluster.write("new.yaml", "\n---\n".join(map(json.dumps, changed(objects, path, value))))
        if cluster.run(gate.format("new.yaml") + "; echo $?").split()[-1] not in ("1", "2", "3"):
            passed.append((path, value))
    print(f"measured: the API server rejects {len(rejected)} of {count} updates; {len(passed)} of {len(chosen)} pass")
    assert not passed, passed
