# shellcheck shell=bash
# Manifests of six pods on five workers. The advice: a sixth worker and required anti-affinity.
add_workers node1:a node2:a node3:a node4:b node5:c
deploy node1 node2 node3 node2 node4 node5
save_state
ask rehearse manifests state.yaml nodes.txt --with worker-per-pod --patch fix
on_manual_step() {
    [[ $1 =~ node6.*(in|zone)\ ([abc])($|[^a-z]) ]] || fail "unexpected manual step: $1"
    add_workers "node6:${BASH_REMATCH[2]}"
}
apply_patch 6
check "each pod has its own worker" pods_are_apart
lose_workers "$(worker_of "$(first_master)")" "$(promised lose-worker)"
