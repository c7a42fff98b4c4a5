# shellcheck shell=bash
# A dump of six pods on two workers. The advice: a third worker, a spread constraint, a failback job and a hook.
add_workers node1 node2
deploy node1 node2 node1 node2 node1 node2
kubectl create namespace bystander
ask kubectl rehearse -n shop --patch fix

# The patch must not bring back what was deleted after the dump, and must not write to other objects.
kubectl delete namespace bystander
kubectl delete "$(kubectl get persistentvolumes -o json |
    jq -r 'first(.items[] | select(.status.phase == "Available")) | "persistentvolume/" + .metadata.name')"
other_objects() {
    kube get namespaces,persistentvolumes,persistentvolumeclaims,services,secrets \
        -o 'custom-columns=:metadata.name,:metadata.resourceVersion' | grep -v cache-rejoin | xargs
}
before=$(other_objects)

on_manual_step() {
    [[ $1 == *node3* ]] || fail "unexpected manual step: $1"
    add_workers node3
}
apply_patch 6
check "no other object has changed" [ "$(other_objects)" = "$before" ]
check "each worker has two pods" [ "$(list_pods | cut -d' ' -f2 | sort | uniq -c | awk '$1 == 2' | wc -l)" = 3 ]

# A job that does not reassign replicas, as earlier releases wrote it, is updated in place.
kube set env cronjob/cache-failback --containers failback FAILBACK_REASSIGN-
rm -r fix
ask kubectl rehearse -n shop --with failback --patch fix
apply_patch 6
check "the job reassigns replicas" grep -q FAILBACK_REASSIGN=true <<<"$(kube set env cronjob/cache-failback --list)"

delete_master "$(promised delete-master)"
run_failback_job
check "each worker has one master" masters_are_spread
lose_workers node1 "$(promised lose-worker)"
