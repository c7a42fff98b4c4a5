# shellcheck shell=bash
# All pods get new addresses at once. The intervention: CLUSTER MEET, and the repair of replicas that were left behind.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse run -n shop restart-all

begin_fault "delete all pods"
kube delete pods --all
intervene
wait_until "every replica follows its master's new address" is_healthy 6
# A replica that stopped a moment before its master may be elected, and then lacks the last second of writes.
expect_writes_kept 20
