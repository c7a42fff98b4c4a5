# shellcheck shell=bash
# The rejoin hook reconnects servers whose cluster bus has a port of its own.
bus_port=7000
configure cluster-port $bus_port
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
start_dns
ask kubectl rehearse -n shop --goal restart-all --runs 4 --patch fix
apply_patch 6
kube delete pods --selector app=cache
wait_until "the servers have found each other" is_healthy 6
