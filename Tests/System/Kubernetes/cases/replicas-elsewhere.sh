# shellcheck shell=bash
# A dump in which each replica is on its master's worker. The advice: CLUSTER REPLICATE.
add_workers node1 node2 node3
deploy node1 node2 node3 node1 node2 node3
ask kubectl rehearse run -n shop lose-worker --set scenario.node=node1 --patch fix
apply_patch 6
lose_workers node1 "$(answer .bestChange.outage)"
