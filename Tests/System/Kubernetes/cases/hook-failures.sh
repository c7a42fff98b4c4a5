# shellcheck shell=bash
# A hook that can't fail over must leave an event, and say why in the pod's status, which kubectl describe shows.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse run -n shop delete-master --patch fix
apply_patch 6
delete_master "$(answer .bestChange.outage)"

# expect_hook_failure POD PATTERN: deletes the pod. The kubelet leaves the hook's output out of the event.
expect_hook_failure() {
    local watch
    kubectl get pod -n shop "cache-$1" --watch -o 'jsonpath={..terminated.message}{"\n"}' >"messages-$1.log" &
    watch=$!
    sleep 1
    kube delete pod "cache-$1"
    wait_until "cache-$1 has the event FailedPreStopHook" has_hook_event "$1"
    check "its termination message says why" grep -Eq "$2" "messages-$1.log"
    kill "$watch"
}

has_hook_event() {
    kube get events --field-selector "reason=FailedPreStopHook,involvedObject.name=cache-$1" -o name | grep .
}

step "delete a master whose password was changed at run time"
pod=$(first_master)
redis "$pod" CONFIG SET requirepass another
expect_hook_failure "$pod" 'NOAUTH|WRONGPASS'
wait_until "the cluster is healthy again" is_healthy 6

step "delete a master whose replica refuses CLUSTER FAILOVER"
pod=$(list_masters | awk 'END { print $1 }')
for server in {0..5}; do redis "$server" ACL SETUSER default '-cluster|failover'; done
expect_hook_failure "$pod" replica
