# shellcheck shell=bash
# Manifests with a long node timeout and min-replicas-to-write 1. The advice changes both.
configure cluster-node-timeout 60000
configure min-replicas-to-write 1
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
save_state
ask rehearse manifests state.yaml nodes.txt --patch fix
apply_patch 6

has_new_settings() {
    replies "$1" $'\n0$' CONFIG GET min-replicas-to-write && not replies "$1" 60000 CONFIG GET cluster-node-timeout
}
kube delete pod cache-5
wait_until "the cluster is healthy again" is_healthy 6
for pod in {0..5}; do check "cache-$pod has the new settings, also after a restart" has_new_settings "$pod"; done
run_failback_job
lose_workers "$(busiest_worker)" "$(promised lose-worker)"
