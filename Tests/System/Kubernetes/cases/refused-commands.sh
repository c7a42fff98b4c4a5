# shellcheck shell=bash
# apply must stop if a server refuses a command.
add_workers node1 node2 node3
deploy node1 node2 node3 node1 node2 node3
ask kubectl rehearse run -n shop lose-worker --set scenario.node=node1 --patch fix
before=$(list_roles)

step "the replicas refuse CLUSTER REPLICATE"
for pod in 3 4 5; do redis "$pod" ACL SETUSER default '-cluster|replicate'; done
commands_fail

step "the replicas have another password"
for pod in 3 4 5; do redis "$pod" ACL SETUSER default +@all resetpass '>another'; done
commands_fail
check "no role has changed" [ "$(list_roles)" = "$before" ]
