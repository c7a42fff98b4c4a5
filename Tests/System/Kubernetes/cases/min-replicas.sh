# shellcheck shell=bash
# Manifests with min-replicas-to-write 1 and one replica for each master. The advice: set it to 0.
configure min-replicas-to-write 1
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
save_state
ask rehearse manifests state.yaml nodes.txt --goal lose-worker --with min-replicas --patch fix
check "the setting is the only step" answer '.clusters[0].fixes | length == 1'
apply_patch 6
expect_lasting_setting min-replicas-to-write 0

lose_workers node1 "$(promised lose-worker)"
