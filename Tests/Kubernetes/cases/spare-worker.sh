# shellcheck shell=bash
# A dump of workers that have no room for a third pod. The advice for a drain: a spare worker.
add_workers node1 node2 node3
request_share_of_worker 45
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse run -n shop drain --set scenario.node=node1 --with spare-worker --patch fix
on_manual_step() {
    [[ $1 == *worker* ]] || fail "unexpected manual step: $1"
    add_workers spare
}
apply_patch 6
drain node1 "$(answer .bestChange.outage)"
wait_until "the drained pods run again" is_healthy 6
check "they are on the spare worker" [ "$(worker_of 0) $(worker_of 5)" = "spare spare" ]
