"""Each case gets a Cluster in a namespace of its own."""

import json
import threading
from functools import partial

import contents
from cluster import CONFIG, NOT_CHECKED, SET, TESTS, VERIFIED
from control_plane import wait_until
from losses import lost_keys
from rejections import rejected_updates
from volumes import failed_expansion, new_volumes, nfs_expansion, recreated_release, refused_claims

ENV = "          env:\n"
VARIABLE = "            - {name: COLOUR, value: red}\n"
LIMIT = "          resources: {limits: {cpu: 500m}}\n"


def removed_fields(cluster):
    """Objects of kubectl create have no annotation that shows what a manifest has dropped."""
    cluster.edit(SET, ENV, LIMIT + ENV + VARIABLE)
    cluster.deploy("kubectl create -f manifests")
    original = cluster.spec()
    cluster.edit(SET, LIMIT + ENV + VARIABLE, ENV)
    cluster.plan()
    cluster.edit("fix/change.yaml", "7.2.11", "7.2.10")
    cluster.apply("--dry-run", "change.yaml was edited", status=1)
    cluster.edit("fix/change.yaml", "7.2.10", "7.2.11")
    cluster.apply("", VERIFIED, "3000 before, 3000 after", "0 unplanned", "of 6 new servers", "seen equal")
    assert sorted(cluster.pods.started) == list(range(6))
    cluster.expect_no_change(f"kubectl replace -f {SET}")
    cluster.edit("fix/rehearse.plan", "Verify the result", "Check")
    cluster.apply("--undo", VERIFIED)
    assert cluster.spec() == original
    cluster.expect_same_contents()


def foreign_change(cluster):
    """The old manifests come back in the middle, and then a template that does not start."""
    cluster.deploy()
    cluster.edit(SET, ENV, ENV + VARIABLE)
    cluster.plan()
    cluster.pods.before_start[4] = lambda: cluster.run("kubectl apply -f old")
    cluster.apply("", "something else has changed statefulset/cache", status=1)
    wait_until(lambda: cluster.pods.started == [5, 4] and cluster.is_healthy())
    cluster.run("kubectl set image statefulset/cache redis=redis:broken && kubectl set env statefulset/cache OTHER=1")
    cluster.run("kubectl delete pod cache-5")
    cluster.apply("", VERIFIED)
    assert "OTHER" not in json.dumps(cluster.spec())
    cluster.expect_no_change("kubectl apply -f manifests")
    cluster.expect_same_contents()


def crash_during_aof(cluster):
    """An old master that started with appendonly yes would be empty. The objects come from server-side apply."""
    merge = "kubectl apply --server-side --field-manager sync -f manifests"
    cluster.edit(CONFIG, "appendonly yes", "appendonly no")
    cluster.edit(SET, ENV, ENV + VARIABLE)
    cluster.deploy(merge)
    cluster.edit(CONFIG, "appendonly no", "appendonly yes")
    cluster.edit(SET, VARIABLE, "")
    cluster.plan()

    def crash_once_changed():
        if "appendonly yes" in cluster.pods.call("GET", "configmaps/cache")["data"]["redis.conf"]:
            # Pod 0 is a replica between its two restarts, while pod 1 has its master role back.
            cluster.pods.processes[1].kill()
        else:
            cluster.pods.before_start[5] = crash_once_changed

    cluster.pods.before_start[5] = crash_once_changed
    cluster.apply("", "may lack the last writes", "3000 before, 3000 after", status=3)
    assert cluster.everywhere("CONFIG", "GET", "appendonly") == [[b"appendonly", b"yes"]] * 6
    assert "rehearse-old" not in cluster.run("kubectl get configmaps,pods -o name") + json.dumps(cluster.spec())
    cluster.expect_no_change(merge)
    cluster.expect_same_contents("appendonly")


def helm(version, cluster):
    """The chart generates a password, and its next version has another default."""
    (cluster.programs / "helm").symlink_to(cluster.pods.plane.tools / f"helm{version}/bin/helm")
    secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: app}\nstringData:\n  password: "
    cluster.write("chart/templates/secret.yaml", secret + "{{ .Values.password | default (randAlpha 12) }}\n")
    cluster.edit(
        "chart/templates/statefulset.yaml", "  replicas:", "  updateStrategy: {type: RollingUpdate}\n  replicas:"
    )
    cluster.write("old.yaml", "existingSecret: cache\n")
    cluster.write("new.yaml", "existingSecret: cache\npodAnnotations: {colour: red}\n")
    cluster.deploy("helm install cache ./chart -f old.yaml")
    original, password = cluster.spec(), cluster.pods.secret("app")
    cluster.plan(f"--chart ./chart --release cache --namespace {cluster.name} old.yaml new.yaml")
    cluster.apply("--dry-run", "would replace password in secret/app", status=1)
    cluster.write("pinned.json", json.dumps(password))
    cluster.variables["HELM_VALUES"] = "pinned.json"
    cluster.edit("chart/values.yaml", "resources: {}", "resources: {requests: {cpu: 10m}}")
    cluster.apply("", "may also change or delete statefulset/cache", VERIFIED)
    assert cluster.pods.secret("app") == password
    cluster.expect_no_change("helm upgrade cache ./chart -f new.yaml -f pinned.json")
    cluster.apply("--undo", VERIFIED)
    assert cluster.spec()["template"] == original["template"]
    cluster.expect_same_contents()


def runtime_settings(cluster):
    """They are found beforehand, and also if they are made after the rollout has begun."""
    cluster.configure("maxmemory 30mb")
    cluster.deploy()
    cluster.edit(SET, ENV, ENV + VARIABLE)
    cluster.plan()
    cluster.everywhere("CONFIG", "SET", "maxmemory", "400mb", "notify-keyspace-events", "KEA")
    cluster.everywhere("ACL", "SETUSER", "app", "on", f">{cluster.password}", "~*", "+@read")
    cluster.run("kubectl rehearse check", "ACL SETUSER: app", "419430400", "notify-keyspace-events")
    cluster.apply("--dry-run", "maxmemory 419430400", "user app on", ">PASSWORD", status=1)
    cluster.everywhere("CONFIG", "SET", "maxmemory", "30mb")
    cluster.everywhere("ACL", "DELUSER", "app")

    def change_the_others():
        for server in map(cluster.server, range(5)):
            server("CONFIG", "SET", "maxmemory", "400mb")
            server("ACL", "SETUSER", "app", "on", "nopass", "~*", "+@read")

    cluster.pods.before_start[5] = change_the_others
    output = cluster.apply("--accept notify-keyspace-events", "cache-5 lacks the user app", status=1)
    assert cluster.pods.started == [5] and b"myself,slave,nofailover" in cluster.server(5)("CLUSTER", "NODES")
    cluster.remember()
    for line in output.partition("configuration:\n")[2].splitlines()[:2]:
        cluster.edit(CONFIG, "delay 0\n", f"delay 0\n{line}\n")
    cluster.run(f"kubectl apply -f {CONFIG} && kubectl delete pod cache-5")
    cluster.apply("", VERIFIED, "Accepted:    notify-keyspace-events")
    cluster.expect_same_contents("notify-keyspace-events")


def new_shard(cluster):
    """With functions, a key that is too big, and a bus port of its own."""
    cluster.configure("cluster-port 7000")
    cluster.deploy(bus_port=7000)
    contents.add_big_key(cluster.servers(), b"m59", 60000)
    cluster.edit(SET, "replicas: 6", "replicas: 8")
    cluster.plan()
    cluster.apply("", "the key m59", "has changed nothing", status=1)
    cluster.server(contents.slot_of(b"m59") * 3 // 16384)("UNLINK", "m59")
    cluster.apply("", "copy the functions of shop", VERIFIED)
    cluster.expect_same_contents()


def open_slot(cluster):
    """The target has most keys of the slot, an old copy of another, and refuses a third."""
    cluster.deploy()
    source, target, slot = cluster.server(2), cluster.server(0), contents.slot_of(b"a")
    keys = [b'{a} "\n\xff%d' % number for number in range(40)]
    source.pipeline([["SET", key, "new"] for key in keys])
    contents.add_big_key([source], b"{a}big", 3000)
    cluster.remember()
    target("CLUSTER", "SETSLOT", slot, "IMPORTING", source("CLUSTER", "MYID"))
    source("CLUSTER", "SETSLOT", slot, "MIGRATING", target("CLUSTER", "MYID"))
    source("MIGRATE", cluster.pods.address(0), 6379, "", 0, 60000, "AUTH", cluster.password, "KEYS", *keys[15:])
    target.pipeline([["ASKING"], ["SET", keys[0], "old"], ["CONFIG", "SET", "proto-max-bulk-len", "1mb"]])
    cluster.write_plan({"finishMigrations": {"server": "cache-0"}}, precondition="none")
    cluster.apply("", "{a}big", "proto-max-bulk-len", status=1)
    target("CONFIG", "SET", "proto-max-bulk-len", "512mb", "maxmemory", "1")
    cluster.apply("", "MIGRATE of slot", "OOM", status=1)
    assert slot in source.slots()
    target("CONFIG", "SET", "maxmemory", "0")
    cluster.apply("", "will replace the others", "--accept overwrite", status=1)
    assert target.pipeline([["ASKING"], ["GET", keys[0]]])[1] == b"old"
    cluster.apply("--accept overwrite", NOT_CHECKED, "sampled only after the rollout was interrupted")
    assert slot in target.slots()
    cluster.expect_same_contents()


def refused_atomic_move(cluster):
    """Valkey's atomic migration needs more rights than replication. A second database must arrive too."""
    cluster.edit(SET, "redis:7.2.11", "valkey/valkey:9.0.3")
    cluster.configure("user copier on nopass +psync +replconf +ping +cluster|syncslots")
    cluster.configure("masteruser copier")
    cluster.configure("cluster-databases 2")
    cluster.deploy()
    servers = cluster.servers()
    for server in servers:
        server("SELECT", 1)
    contents.fill(servers, 30000)
    cluster.remember()
    cluster.edit(SET, "replicas: 6", "replicas: 8")
    cluster.plan()
    cluster.apply("", "so the slots move key by key", " says: ", VERIFIED)
    cluster.expect_same_contents()


def released(cluster):
    """An earlier release wrote this plan, and died after its change of objects, on a machine with another clock."""
    cluster.deploy()
    original = cluster.spec()
    cluster.run(f"cp -r '{TESTS}/api/released/.' .")
    cluster.apply("--dry-run", "found nothing wrong")
    cluster.run("kubectl patch statefulset cache --type merge --patch-file statefulset.json")
    cluster.run("kubectl create -f progress.json")
    stopping = threading.Event()

    def renew(time):
        cluster.pods.call("PATCH", "configmaps/rehearse-apply-cache", {"data": {"renewed": str(time)}})

    def keep_renewing():
        for time in range(600):
            renew(time)
            if stopping.wait(1):
                break

    holder = threading.Thread(target=keep_renewing, daemon=True)
    holder.start()
    cluster.apply("", "another rehearse apply is running", status=1)
    stopping.set()
    holder.join()
    renew(2**40)
    cluster.apply("", "continues an earlier run", NOT_CHECKED, "an older version")
    cluster.apply("--undo", VERIFIED)
    assert cluster.spec() == original
    cluster.expect_same_contents()


def count_calls(pods, cluster):
    cluster.edit(SET, "replicas: 6", f"replicas: {pods}")
    cluster.deploy(shards=pods // 2)
    cluster.edit(SET, ENV, ENV + VARIABLE)
    cluster.plan()
    cluster.write("kubectl.log", "")
    cluster.apply("", VERIFIED)
    calls = (cluster.folder / "kubectl.log").read_text().splitlines()
    print(f"measured: {len(calls)} calls of kubectl for {pods} pods, {sum(' exec ' in call for call in calls)} of exec")


# The longest come first.
USUAL = {
    "released": released,
    "new-volumes": new_volumes,
    "helm3": partial(helm, 3),
    "helm4": partial(helm, 4),
    "crash-during-aof": crash_during_aof,
    "removed-fields": removed_fields,
    "foreign-change": foreign_change,
    "runtime-settings": runtime_settings,
    "new-shard": new_shard,
    "open-slot": open_slot,
    "recreated-release": recreated_release,
    "refused-claims": refused_claims,
    "failed-expansion": failed_expansion,
    "nfs-expansion": nfs_expansion,
    "lost-keys": lost_keys,
    "rejected-updates": partial(rejected_updates, 6),
}
ON_REQUEST = {
    "refused-atomic-move": refused_atomic_move,
    "all-rejected-updates": partial(rejected_updates, None),
    "calls-6": partial(count_calls, 6),
    "calls-60": partial(count_calls, 60),
}
