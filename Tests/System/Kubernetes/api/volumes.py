"""The cases in which a StatefulSet is created again, and its claims are replaced or expanded."""

import json

from cluster import SET, VERIFIED, Cluster
from control_plane import wait_until

CSI = {"csi": {"driver": "example.com", "volumeHandle": "volume"}}
NFS = {"nfs": {"server": "nfs.example.com", "path": "/export"}}
UNCHANGED = "This run has changed nothing"


def add_volumes(cluster: Cluster, kind: str, size: str = "1Gi", source: dict = CSI) -> str:
    """Creates six volumes. Returns the name of their class, which is also their label "kind"."""
    name = f"{cluster.name}-{kind}"
    spec = {"storageClassName": name, "capacity": {"storage": size}, "accessModes": ["ReadWriteOnce"], **source}
    spec["persistentVolumeReclaimPolicy"] = "Delete" if source is CSI else "Retain"
    for number in range(6):
        if source is NFS:
            spec["nfs"] = {**NFS["nfs"], "path": f"/{name}-{number}"}
        metadata = {"name": f"{name}-{number}", "labels": {"kind": name}}
        cluster.pods.plane.call("POST", "persistentvolumes", {"metadata": metadata, "spec": spec})
    return name


def deploy_on(cluster: Cluster, storage_class: str) -> None:
    cluster.pods.uses_volumes = True
    cluster.edit(SET, "        accessModes:", f"        storageClassName: {storage_class}\n        accessModes:")
    cluster.deploy()


def set_quota(cluster: Cluster, size: str) -> None:
    cluster.run("kubectl delete quota storage --ignore-not-found")
    cluster.run(f"kubectl create quota storage --hard requests.storage={size}")
    wait_until(lambda: "used" in cluster.pods.call("GET", "resourcequotas/storage")["status"])


def new_volumes(cluster: Cluster) -> None:
    """At first the new volumes are taken, so the undo must give a replica its old one back."""
    old, new = add_volumes(cluster, "old"), add_volumes(cluster, "new")
    deploy_on(cluster, old)
    original, node_id = cluster.spec(), cluster.server(0)("CLUSTER", "MYID")
    cluster.edit(SET, old, new)
    cluster.plan()
    patch = """'{"spec": {"storageClassName": "%s"}}'"""
    set_class = f"kubectl patch $(kubectl get pv -l kind={new} -o name) -p {patch}"
    cluster.run(set_class % "taken")
    cluster.apply("", "no PersistentVolume is free", UNCHANGED, status=1)
    stuck = "WAIT_SECONDS=20 rehearse apply fix --yes --accept volumes"
    cluster.run(stuck, "cache-0 does not answer: its pod is Pending", "add --undo to go back", status=1)
    cluster.apply("--undo", VERIFIED)
    assert cluster.spec() == original and cluster.server(0)("CLUSTER", "MYID") == node_id
    assert "Retain" not in cluster.run(f"kubectl get pv -l kind={old}")
    cluster.run(set_class % new)
    # The quota is full, but each old claim makes room for its successor.
    set_quota(cluster, "6Gi")
    cluster.pods.before_start[0] = lambda: set_quota(cluster, "5Gi")
    cluster.apply("", "ResourceQuota storage", "--undo is not possible", status=1)
    assert cluster.is_healthy()
    cluster.apply("--undo", "Finish this rollout first", status=1)
    set_quota(cluster, "7Gi")
    cluster.apply("", VERIFIED, "3000 before, 3000 after", f"patch pv {old}-")
    volumes = cluster.run(f"kubectl get pv -l kind={old}")
    assert volumes.count("Retain") == volumes.count("Released") == 6
    cluster.apply("--undo", "the old volumes lack later writes", status=1)
    cluster.expect_no_change("kubectl apply -f manifests")
    cluster.expect_same_contents()


def refused_claims(cluster: Cluster) -> None:
    """A LimitRange and a quota are found beforehand. If the user goes on regardless, the undo works."""
    old, new = add_volumes(cluster, "old"), add_volumes(cluster, "new", "4Gi")
    deploy_on(cluster, old)
    original, node_id = cluster.spec(), cluster.server(0)("CLUSTER", "MYID")
    cluster.edit(SET, old, new)
    cluster.edit(SET, "storage: 1Gi", "storage: 4Gi")
    cluster.plan()
    cluster.run("""kubectl patch statefulset cache -p '{"spec": {"revisionHistoryLimit": 3}}'""")
    cluster.apply("", "spec.revisionHistoryLimit", "the plan does not name", UNCHANGED, status=1)
    cluster.run("""kubectl patch statefulset cache -p '{"spec": {"revisionHistoryLimit": null}}'""")
    limits = [{"type": "PersistentVolumeClaim", "max": {"storage": "2Gi"}}]
    cluster.pods.call("POST", "limitranges", {"metadata": {"name": "small"}, "spec": {"limits": limits}})
    cluster.apply("--dry-run", "maximum storage usage", status=1)
    cluster.run("kubectl delete limitrange small")
    set_quota(cluster, "8Gi")
    cluster.apply("", "limits requests.storage to 8Gi, and the plan needs 24", UNCHANGED, status=1)
    stuck = "WAIT_SECONDS=20 rehearse apply fix --yes --accept quota:storage"
    cluster.run(stuck, "its pod does not exist", "exceeded quota: storage", "add --undo to go back", status=1)
    cluster.apply("--undo", VERIFIED)
    assert cluster.spec() == original and cluster.server(0)("CLUSTER", "MYID") == node_id
    cluster.expect_same_contents()


def failed_expansion(cluster: Cluster) -> None:
    """The class allows expansion, but the driver fails."""
    name = add_volumes(cluster, "disk")
    storage_class = {"metadata": {"name": name}, "provisioner": "example.com/disk", "allowVolumeExpansion": True}
    cluster.pods.plane.call("POST", "/apis/storage.k8s.io/v1/storageclasses", storage_class)
    deploy_on(cluster, name)
    original = cluster.spec()
    cluster.edit(SET, "storage: 1Gi", "storage: 2Gi")
    cluster.plan()
    set_quota(cluster, "8Gi")
    cluster.apply("--dry-run", "the plan needs 12", status=1)
    cluster.run("kubectl delete quota storage")
    failure = {"type": "ControllerResizeError", "status": "True", "message": "the volume is in use"}
    status = {"conditions": [failure], "allocatedResourceStatuses": {"storage": "ControllerResizeInfeasible"}}
    cluster.pods.call("PATCH", "persistentvolumeclaims/data-cache-0/status", {"status": status})
    cluster.apply("", "does not grow: the volume is in use", "add --undo to go back", status=1)
    assert json.dumps(cluster.pods.call("GET", "persistentvolumeclaims")).count('{"storage": "2Gi"}') == 1
    cluster.apply("--undo", VERIFIED)
    assert cluster.spec() == original and not cluster.pods.started


def nfs_expansion(cluster: Cluster) -> None:
    """The class allows expansion, but nothing ever reports a new size for an NFS volume."""
    name = add_volumes(cluster, "nfs", source=NFS)
    storage_class = {"metadata": {"name": name}, "provisioner": "example.com/nfs", "allowVolumeExpansion": True}
    cluster.pods.plane.call("POST", "/apis/storage.k8s.io/v1/storageclasses", storage_class)
    deploy_on(cluster, name)
    cluster.edit(SET, "storage: 1Gi", "storage: 2Gi")
    cluster.plan()
    cluster.apply("", "nfs volumes have no size of their own", VERIFIED)
    cluster.expect_no_change("kubectl apply -f manifests")
    assert not cluster.pods.started


def recreated_release(cluster: Cluster) -> None:
    """An immutable field of a chart, there and back, without a restart. At first, Helm would remove pods."""
    template, replicas = "chart/templates/statefulset.yaml", "  replicas: {{ .Values.replicaCount }}\n"
    (cluster.programs / "helm").symlink_to(cluster.pods.plane.tools / "helm3/bin/helm")
    cluster.edit(template, "Parallel", "{{ .Values.policy }}")
    cluster.edit(template, replicas, "  # no replicas\n")
    cluster.write("old.yaml", "existingSecret: cache\npolicy: Parallel\n")
    cluster.write("new.yaml", "existingSecret: cache\npolicy: OrderedReady\n")
    cluster.deploy("helm install cache ./chart -f old.yaml && kubectl scale statefulset cache --replicas 6")
    cluster.plan("--chart ./chart old.yaml new.yaml")
    cluster.apply("", "helm upgrade would give statefulset/cache 1 replica instead of 6", UNCHANGED, status=1)
    cluster.edit(template, "  # no replicas\n", replicas)
    cluster.apply("", "rollback of --undo would give statefulset/cache 1 replica", UNCHANGED, status=1)
    cluster.expect_no_change("helm upgrade cache ./chart -f old.yaml")
    cluster.plan("--chart ./chart old.yaml new.yaml")
    cluster.run("""kubectl patch statefulset cache -p '{"spec": {"revisionHistoryLimit": 3}}'""")
    cluster.apply("", "spec.revisionHistoryLimit", UNCHANGED, status=1)
    cluster.apply("--accept field:revisionHistoryLimit", "create it again", VERIFIED)
    cluster.expect_no_change("helm upgrade cache ./chart -f new.yaml")
    cluster.apply("--undo", VERIFIED)
    cluster.expect_no_change("helm upgrade cache ./chart -f old.yaml")
    assert cluster.spec()["podManagementPolicy"] == "Parallel" and not cluster.pods.started
