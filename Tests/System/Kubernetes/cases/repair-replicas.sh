# shellcheck shell=bash
# A dump in which cache-3 may not fail over, and cache-5 never joined. The advice makes working replicas of both.
add_workers node1 node2 node3
start_pods "node1 node2 node3 node2 node3 node1" kubectl apply -f manifests
form_cluster 5
redis 3 CONFIG SET cluster-replica-no-failover yes
ask kubectl rehearse run -n shop lose-worker --set scenario.node=node1 --patch fix
# The directive was only set at run time, so redis.conf needs no change.
confirm_manual_steps 'redis.conf'
apply_patch 6
lose_workers node1 "$(answer .bestChange.outage)"
check "cache-3 took over" is_master 3
