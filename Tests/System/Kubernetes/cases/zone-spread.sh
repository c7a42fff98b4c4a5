# shellcheck shell=bash
# A dump with four of six pods in one of three zones. The advice: spread the pods over the zones, and reassign replicas.
add_workers node1:a node2:a node3:b node4:c
deploy node1 node3 node4 node2 node2 node1
ask kubectl rehearse run -n shop lose-zone --set scenario.zone=a --replications 48 --patch fix
apply_patch 6
check "zone a has two pods" [ "$(list_pods | grep -c ' node[12] ')" = 2 ]
lose_workers "node1 node2" "$(answer .bestChange.outage)"
