# shellcheck shell=bash
# kubectl rehearse compare, record and import from a client that reaches only the API server, also with port forwards
# that are killed or stall, and without the permission to forward ports.
# shellcheck disable=SC2154 # The library sets them.
export WRITER_TIMEOUT=0.1
add_workers node1 node2
deploy node1 node2 node1 node2 node1 node2
add_laptop

status=0
on_laptop timeout 10 rehearse compare "$(address_of 0)" >direct.log 2>&1 || status=$?
check "a pod's address is refused with status 69 (found $status)" [ $status = 69 ]
check "the refusal names the plugin" grep 'kubectl rehearse compare' direct.log

kube create rolebinding viewer --clusterrole view --user viewer
check "a viewer is refused" not on_laptop kubectl rehearse compare -n shop --as viewer 2>viewer.log
check "the missing permission is named" grep 'create on pods/portforward' viewer.log

on_laptop kubectl rehearse import -n shop -o imported --watch 1s
check "every server is imported" [ "$(grep -c myself imported/servers.yaml)" = 6 ]
on_laptop kubectl rehearse record -n shop -o quiet.jsonl --duration 3s </dev/null
check "every server is recorded" [ "$(grep -c '"kind":"view"' quiet.jsonl)" = 6 ]

start_drill interrupted
for pid in $(ip netns pids laptop); do
    if grep -qx rehearse "/proc/$pid/comm" 2>/dev/null; then kill -INT "$pid"; fi
done
patience=5 wait_until "Ctrl-C leaves no process" laptop_is_idle

run_drill plain --report drill.html
check "the report has the forecast" grep 'the model expects' drill.html

start_drill killed-forward
survivor=$(surviving_master)
signal_forward KILL "$victim"
sleep 3
delete_victim
signal_forward KILL "$survivor"
finish_drill

start_drill stalled-forward
survivor=$(surviving_master)
delete_victim
signal_forward STOP "$survivor"
finish_drill
