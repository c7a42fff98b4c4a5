# shellcheck shell=bash
# A design for workers of a stated size is created. Each worker is drained, and its pods must run on the others.
step "rehearse capacity"
rehearse capacity --set data=20MB --set traffic=2k --set worker-cpu=2 --set worker-memory=1Gi --release cache -n shop \
    --patch fix -o json >answer.json
check "the design has four workers" [ "$(answer '.designs[0].workers')" = 4 ]
room=$(answer '.designs[0].podsAfterDrain')
# A replica that has just taken over can't do so again within four node timeouts.
pause=$(answer '.designs[0].nodeTimeoutMs * 4 / 1000')
add_workers node{1..4}
prepare_namespace
# The lab's volumes are folders, to which fsGroup does not apply.
install -d -m 777 /run/lab/volumes/volume-{0..9}
kubectl label node node{1..4} redis-pool=cache
run_commands
check "apply succeeds" [ "${commands_status:?}" = 0 ]
wait_until "the cluster is healthy" is_healthy 6
check "the PodDisruptionBudget exists" kube get poddisruptionbudget cache
ask rehearse fix --no-advice --fail-on drain
start_writer

# The lab's workers have the machine's size, so the number of pods shows whether they would fit the stated one.
most_pods() { list_pods | cut -d' ' -f2 | sort | uniq -c | sort -nr | awk 'NR == 1 { print $1 }'; }
for drained in node{1..4}; do
    sleep "$pause"
    drain "$drained" "$(promised drain)"
    wait_until "all servers run without $drained" is_healthy 6
    check "no worker has more than $room pods" [ "$(most_pods)" -le "$room" ]
    kubectl uncordon "$drained"
done

# One run of the job either separates a shard or spreads the masters.
replicas_are_elsewhere || run_failback_job "$pause"
masters_are_spread || run_failback_job "$pause"
check "no replica is on its master's worker" replicas_are_elsewhere
check "the masters are on three workers" masters_are_spread
