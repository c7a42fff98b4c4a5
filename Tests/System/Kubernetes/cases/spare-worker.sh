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
# A replica runs for election at most once in four node timeouts.
sleep 21
drain node1 "$(answer .bestChange.outage)"
wait_until "the drained pods run again" is_healthy 6
# The plan's rollout has let the scheduler choose which ones.
check "two pods are on the spare worker" [ "$(for pod in {0..5}; do worker_of "$pod" | xargs; done | grep -cx spare)" = 2 ]
