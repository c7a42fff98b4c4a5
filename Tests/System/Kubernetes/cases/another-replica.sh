# shellcheck shell=bash
# Manifests of three masters without replicas. The advice: a replica for each, a spread constraint and a failback job.
add_workers node1 node2 node3
deploy node1 node2 node3
save_state
ask rehearse manifests state.yaml nodes.txt --patch fix
# The lab has volumes to spare.
confirm_manual_steps 'more PersistentVolumes'
apply_patch 6
check "the manifests have the new pods too" grep -rq '^  replicas: 6' fix
check "no replica is on its master's worker" replicas_are_elsewhere
masters_are_spread || run_failback_job
lose_workers node1 "$(promised lose-worker)"
