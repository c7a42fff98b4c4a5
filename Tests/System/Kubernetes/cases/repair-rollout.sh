# shellcheck shell=bash
# A dump with a rollout that a partition has paused. The advice: finish it.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
kube patch statefulset cache --patch \
    '{"spec": {"updateStrategy": {"rollingUpdate": {"partition": 4}}, "template": {"metadata": {"labels": {"v": "2"}}}}}'
wait_until "two pods are updated" statefulset_has '.status.updatedReplicas == 2 and .status.readyReplicas == 6'
wait_until "the cluster is healthy" is_healthy 6
ask kubectl rehearse -n shop --goal lose-worker --runs 8 --patch fix
begin_fault "the plan"
start_apply --yes --no-forecast
finish_apply 0
check "all pods are up to date" statefulset_has '.status.updatedReplicas == 6'
check "no partition is left" statefulset_has '(.spec.updateStrategy.rollingUpdate.partition // 0) == 0'
expect_downtime 0
expect_writes_kept
