# shellcheck shell=bash
# A worker holds a master and its replica. The advice: a PodDisruptionBudget, a readiness probe and a preStop hook.
add_workers node1 node2 node3
deploy node1 node2 node3 node1 node3 node2
ask kubectl rehearse run -n shop drain --set scenario.node=node1 --with pdb,probe,hook --skip new-workers,replicate --patch fix
apply_patch 6
check "the PodDisruptionBudget exists" kube get poddisruptionbudget cache

# Each drain takes the fullest worker, and starts without waiting for the pods of the one before.
for _ in {1..10}; do
    fullest=$(list_pods | cut -d' ' -f2 | sort | uniq -c | sort -nr | awk 'NR == 1 { print $2 }')
    echo "$fullest has $(list_pods | grep -c " $fullest ") pods, $(whole_shards_on "$fullest") whole shards" >>summary
    drain "$fullest" "$(answer .bestChange.outage)"
    kubectl uncordon "$fullest"
done
wait_until "the cluster is healthy again" is_healthy 6
check "no hook failed" [ -z "$(kube get events --field-selector reason=FailedPreStopHook -o name)" ]
