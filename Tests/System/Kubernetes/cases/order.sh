# shellcheck shell=bash
# An order for shards, CPU and workers, followed literally. The requests are only stated, not sent.
add_workers node{1..3}
sed -i '/^          ports:/i\          resources: {requests: {cpu: 300m, memory: 256Mi}, limits: {cpu: 500m}}' manifests/statefulset.yaml
deploy node{1,2,3,2,3,1}
fill_all_slots 6000
kubectl get persistentvolumes -o json | jq '.items |= map(select(.status.phase == "Available"))' >spare.json
kubectl delete -f spare.json
size=(rehearse capacity state.yaml nodes.txt --set "demand.keys=${keys:?}" --set demand.reads=150k --runs 2 --fail-on full)
# Without the rejoin hook, a rolling restart strands the replica of a new shard, so the order would get no plan.
start_dns
ask kubectl rehearse -n shop --goal restart-all --runs 4 --patch fix
apply_patch 6
rm -r fix
save_dump
check "the workload does not fit" not ask "${size[@]}" --patch fix
answer '.cures[0].set | join(" ")' | tee -a summary
check "the order has shards, CPU and workers" answer '["shards", "cpu.limit", "workers"] - [.cures[0].changes[].resource] == []'
workers=$(answer '.cures[0].workers')
shards=$(answer '.cures[0].shards')
# An order buys no room for a drain, but says how many more workers give that.
spare=$(answer '[.order.cautions[]? | capture("(?<count>[0-9]+) more workers? would give it a place").count][0] // 0')

stops_with() {
    if rehearse apply fix --yes >stop.txt 2>&1; then fail "apply does not stop"; fi
    cat stop.txt
    check "apply says: $1" grep "$1" stop.txt
    check "nothing has changed" statefulset_has '.spec.replicas == 6'
}
stops_with "needs $workers workers, and found 3"
for number in $(seq 4 "$workers"); do add_workers "node$number"; done
kubectl taint node node4 node-role.kubernetes.io/control-plane:NoSchedule
stops_with "and found $((workers - 1))"
kubectl taint node node4 node-role.kubernetes.io/control-plane-
stops_with "no PersistentVolume is free"
volumes=$(grep -oPm 1 'create \K[0-9]+(?= empty PersistentVolumes)' fix/rehearse.plan)
jq --argjson count "$volumes" \
    'range($count) as $n | .items[0] | .metadata = {name: "new-\($n)"} | .spec.nfs.path = "/new-\($n)"' spare.json |
    kubectl create -f -
apply_patch $((2 * shards))
expect_all_keys
save_dump
check "the workload fits now" "${size[@]}"

for number in $(seq $((workers + 1)) $((workers + spare))); do add_workers "node$number"; done
for number in $(seq "$workers"); do
    kubectl drain "node$number" --timeout 180s
    wait_until "all pods run without node$number" is_healthy $((2 * shards))
    kubectl uncordon "node$number"
done
expect_all_keys
