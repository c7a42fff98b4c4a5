# shellcheck shell=bash
# A dump of six pods on three of six workers. The advice: required anti-affinity and the hooks.
add_workers node{1..6}
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse -n shop --with anti-affinity --patch fix
apply_patch 6
check "each pod has its own worker" pods_are_apart
lose_workers "$(worker_of "$(first_master)")" "$(promised lose-worker)"
