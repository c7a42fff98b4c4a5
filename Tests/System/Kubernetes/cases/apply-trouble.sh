# shellcheck shell=bash
# rehearse apply changes nothing if it refuses to start. If a new pod never starts, it stops, and --undo recovers.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
# This user passes every check that only reads.
kubectl create clusterrole reader --verb get,list,watch --resource '*.*'
kubectl create clusterrolebinding reader --clusterrole reader --user reader
kube create role exec --verb create --resource pods/exec
kube create rolebinding exec --role exec --user reader
remember_start
ask kubectl rehearse -n shop --goal delete-master --with hook --runs 8 --patch fix

begin_fault "refusals"
expect_no_change 64 rehearse apply fix

cp -r fix other-cluster
for id in $(list_roles | cut -d' ' -f1); do sed -i "s/$id/$(tr 0-9a-f 1-9a-f0 <<<"$id")/g" other-cluster/rehearse.plan; done
check "the plan has node IDs" not cmp -s {fix,other-cluster}/rehearse.plan
expect_no_change 1 rehearse apply other-cluster --yes
check "the refusal names the node IDs" grep -i 'node ID' output.log

for user in nobody reader; do
    expect_no_change 1 kubectl rehearse apply fix --yes --as $user
    check "the refusal names the permissions" grep -Ei 'permission|forbidden|may not|not allowed' output.log
done

# An edit of the pod template would start a rollout.
kube patch statefulset cache --patch '{"spec": {"minReadySeconds": 1}}'
expect_no_change 1 rehearse apply fix --yes
check "the refusal names the StatefulSet" grep -i 'statefulset' output.log
kube patch statefulset cache --patch '{"spec": {"minReadySeconds": null}}'
expect_no_change 0 rehearse apply fix --dry-run --no-forecast
expect_no_downtime

patch=fix/patches/statefulset-cache.yaml
kubectl patch --local -f $patch --type merge -o yaml \
    --patch '{"spec": {"template": {"spec": {"nodeSelector": {"pool": "none"}}}}}' >edited.yaml
mv edited.yaml $patch
begin_fault "apply with a pod that never starts"
WAIT_SECONDS=30 start_apply --yes --no-forecast --accept "file:${patch#fix/}"
finish_apply 1
check "only one pod was replaced" [ "$(count_replacements)" = 1 ]
check "the new pod is Pending" [ -n "$(kube get pods --field-selector status.phase=Pending -o name)" ]
expect_downtime "$(plan '.cost.downtime * 1000 | round')"

undo_apply
check "--undo replaced only that pod" [ "$(count_replacements)" = 2 ]
