# shellcheck shell=bash
# A worker with a master and its replica is lost. The intervention: delete its pods by force.
add_workers node1 node2 node3
deploy node1 node2 node3 node1 node3 node2
# The lab's volumes have no NFS lease that a new pod would wait for.
ask kubectl rehearse run -n shop lose-worker --set scenario.node=node1 --set environment.nfs.lease=1s
check "the intervention is a deletion by force" answer '.intervention.commands | any(contains("--force"))'

begin_fault "power off node1"
worker off node1
intervene
expect_writes_kept 1
