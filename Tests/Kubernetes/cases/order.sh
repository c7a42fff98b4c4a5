# shellcheck shell=bash
# An order for shards, CPU and workers, followed literally. The requests are only stated, not sent.
add_workers node{1..3}
sed -i '/^          ports:/i\          resources: {requests: {cpu: 300m, memory: 256Mi}, limits: {cpu: 500m}}' manifests/statefulset.yaml
deploy node{1,2,3,2,3,1}
fill_all_slots 6000
kubectl get persistentvolumes -o json | jq '.items |= map(select(.status.phase == "Available"))' >spare.json
kubectl delete -f spare.json
size=(rehearse capacity state.yaml nodes.txt --set "demand.keys=${keys:?}" --set demand.reads=150k --runs 2 --fail-on full)
save_dump
check "the workload does not fit" not ask "${size[@]}" --patch fix
answer '.cures[0].set | join(" ")' | tee -a summary
check "the order has shards, CPU and workers" answer '["shards", "cpu.limit", "workers"] - [.cures[0].changes[].resource] == []'
workers=$(answer '.cures[0].workers')

commands_fail
check "nothing changes without the workers" statefulset_has '.spec.replicas == 6'
for number in $(seq 4 "$workers"); do add_workers "node$number"; done
on_manual_step() {
    [[ $1 =~ create\ ([0-9]+)\ empty\ PersistentVolumes ]] || fail "unexpected manual step: $1"
    jq --argjson count "${BASH_REMATCH[1]}" \
        'range($count) as $n | .items[0] | .metadata = {name: "new-\($n)"} | .spec.nfs.path = "/new-\($n)"' spare.json |
        kubectl create -f -
}
shards=$(answer '.cures[0].shards')
apply_patch $((2 * shards))
expect_all_keys
save_dump
check "the workload fits now" "${size[@]}"

for number in $(seq "$workers"); do
    kubectl drain "node$number" --timeout 180s
    wait_until "all pods run without node$number" is_healthy $((2 * shards))
    kubectl uncordon "node$number"
done
expect_all_keys
