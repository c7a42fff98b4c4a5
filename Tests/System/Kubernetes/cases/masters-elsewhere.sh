# shellcheck shell=bash
# A dump with two of three masters on one worker. The advice: CLUSTER FAILOVER.
add_workers node1 node2 node3
deploy node1 node1 node2 node2 node3 node3
ask kubectl rehearse run -n shop lose-worker --set scenario.node=node1 --patch fix
apply_patch 6
check "each worker has one master" masters_are_spread
lose_workers node1 "$(answer .bestChange.outage)"
