# shellcheck shell=bash
# A worker with two of three masters is lost. The intervention: CLUSTER FAILOVER TAKEOVER.
add_workers node1 node2 node3
deploy node1 node1 node2 node2 node3 node3
ask kubectl rehearse run -n shop lose-worker --set scenario.node=node1
check "the intervention is a takeover" answer '.intervention.commands | any(contains("TAKEOVER"))'

begin_fault "power off node1"
worker off node1
intervene
check "the replicas of the lost masters are masters" eval 'is_master 3 && is_master 4'
expect_writes_kept 1
