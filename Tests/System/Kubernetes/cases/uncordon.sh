# shellcheck shell=bash
# A drained master has no replica and no other worker with room. The intervention: uncordon its worker.
add_workers node1 node2 node3
request_share_of_worker 60
deploy node1 node2 node3
ask kubectl rehearse run -n shop drain --set scenario.node=node1

begin_fault "drain node1"
kubectl drain node1
intervene
expect_writes_kept
