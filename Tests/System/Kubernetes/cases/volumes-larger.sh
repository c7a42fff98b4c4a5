# shellcheck shell=bash
# The claims are expanded by the plan of diff, and again by that of capacity. No pod restarts for the first.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
allow_expansion
contents fill
fill_all_slots 30000
contents save contents.json
track_pods
propose 's/storage: 1Gi/storage: 2Gi/'
begin_fault "the plan"
kill_apply_after 'apply the changed objects' 1
finish_change "2Gi"
expect_no_downtime
wait_until "the claims have grown" claims_have '.status.capacity.storage == "2Gi"'
check "no pod was replaced" [ "$(count_replacements)" = 0 ]

rm -r fix
ask kubectl rehearse capacity -n shop --set demand.keys=20M --runs 2 --patch fix
confirm_manual_steps 'provision for the servers'
finish_stage "the sizes of capacity" repl-backlog-size client-output-buffer-limit
wait_until "the claims have grown again" claims_have '.status.capacity.storage != "2Gi"'
check "the template has grown" statefulset_has '.spec.volumeClaimTemplates[0].spec.resources.requests.storage != "2Gi"'
