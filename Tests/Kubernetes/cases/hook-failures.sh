# shellcheck shell=bash
# A hook that can't hand over must say why in the pod's events.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse run -n shop delete-master --patch fix
apply_patch 6
delete_master "$(answer .bestChange.outage)"

# hook_reports POD PATTERN. An event also quotes the hook's script, so only the hook's output is searched.
hook_reports() {
    kube get events --field-selector "reason=FailedPreStopHook,involvedObject.name=cache-$1" -o json |
        jq -er --arg pattern "$2" '.items[].message | split("message: ")[-1] | select(test($pattern; "i"))'
}

step "delete a master whose password was changed at run time"
pod=$(first_master)
redis "$pod" CONFIG SET requirepass another
kube delete pod "cache-$pod"
wait_until "an event says that the hook can't log in" hook_reports "$pod" 'password|log in|NOAUTH|WRONGPASS'
wait_until "the cluster is healthy again" is_healthy 6

step "delete a master whose replica refuses CLUSTER FAILOVER"
pod=$(list_masters | awk 'END { print $1 }')
for replica in {0..5}; do redis "$replica" ACL SETUSER default '-cluster|failover'; done
kube delete pod "cache-$pod"
wait_until "an event says that no replica took over" hook_reports "$pod" replica
