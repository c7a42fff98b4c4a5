# shellcheck shell=bash
# A dump with a node timeout of one minute. The step node-timeout makes it shorter.
configure cluster-node-timeout 60000
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse -n shop --goal lose-worker --with node-timeout --patch fix
timeout=$(answer '[.clusters[0].fixes[].apply[] | capture("cluster-node-timeout (?<ms>[0-9]+)").ms][0]')
check "the advised timeout is shorter" [ "$timeout" -lt 60000 ]
apply_patch 6
expect_lasting_setting cluster-node-timeout "$timeout"

lose_workers node1 "$(promised lose-worker)"
