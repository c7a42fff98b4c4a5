# shellcheck shell=bash
# A dump with a slot migration that was never finished. The advice: finish it.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
redis 1 SET '{c}moved' kept
redis 0 CLUSTER SETSLOT 7365 IMPORTING "$(redis 1 CLUSTER MYID)"
redis 1 CLUSTER SETSLOT 7365 MIGRATING "$(redis 0 CLUSTER MYID)"
ask kubectl rehearse -n shop --goal lose-worker --patch fix
confirm_manual_steps 'no resharding is running'
apply_patch 6
for pod in {0..5}; do check "cache-$pod has no open slot" not replies "$pod" '->-|-<-' CLUSTER NODES; done
lose_workers node1 "$(promised lose-worker)"
