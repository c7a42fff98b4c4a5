# shellcheck shell=bash
# Changes the manifests of a running cluster, by a plain kubectl apply or by the plan of `rehearse diff --patch`.
: "${tests:?}" "${statefulset:?}"

# shellcheck disable=SC2034 # The cases read it.
to_valkey='s|image: .*|image: valkey/valkey:9.0.3|; s/redis-server/valkey-server/'

# deploy_for_change EDIT: six pods on four workers that have all images. EDIT is a sed script for the StatefulSet.
deploy_for_change() {
    local name
    # These keys are in slots that a fourth shard gets.
    export MORE_KEYS='m59 m10 m2'
    add_workers node{1..4}
    for name in node{1..4}; do
        worker load "$name" "$LAB_TOOLS/old-redis/image.tar"
        worker load "$name" "$LAB_TOOLS/valkey/image.tar"
    done >>setup.log
    sed -i "$1" manifests/statefulset.yaml
    deploy node{1,2,3,4,1,2}
    fill_all_slots 60000
}

fill_all_slots() {
    local pod ranges
    for pod in $(list_masters | cut -d' ' -f1); do
        read -ra ranges < <(redis "$pod" CLUSTER NODES | grep myself | cut -d' ' -f9-)
        python3 "$tests/library/writer.py" fill "$1" "${ranges[@]}" | reply_seconds=200 redis "$pod" --pipe
    done >>setup.log
    keys=$(count_keys)
    wait_until "the replicas have the keys" is_healthy "$(pod_count)"
}

# A rolling update then restarts each master before its replica.
promote_last_pods() {
    local pod
    for pod in 3 4 5; do
        redis "$pod" CLUSTER FAILOVER
        wait_until "$statefulset-$pod is a master" is_master "$pod"
    done
    wait_until "the cluster is healthy" is_healthy 6
}

save_dump() {
    kube get nodes,storageclasses,pv,pvc,pods,statefulsets,services,configmaps -o yaml >state.yaml
    redis 0 CLUSTER NODES >nodes.txt
}

# propose EDIT [OPTION...]: edits the StatefulSet in "manifests", and writes the forecast and the plan of that change.
# The variable "edited" names another file.
propose() {
    rm -rf old fix
    cp -r manifests old
    sed -i "$1" "manifests/${edited:-statefulset}.yaml"
    save_dump
    # The lab's workers have the images already.
    ask rehearse diff old manifests --on state.yaml --on nodes.txt --set "demand.keys=$keys" --runs 1 --patch fix \
        --set environment.kubernetesTimings.imagePull=0s "${@:2}"
    answer '.clusters[0] | .rollout.summary, .plan.summary'
}

forecasts_harm() { answer "any(.clusters[0].rollout.harms[]; .id == \"$1\")"; }

expect_all_keys() { check "the cluster has all $keys keys (found $(count_keys))" [ "$(count_keys)" = "$keys" ]; }

# merge: applies the manifests, and compares the downtime with the forecast.
merge() {
    begin_fault "plain merge"
    kubectl apply -f manifests
    sleep 2
    kube rollout status "statefulset/$statefulset" --timeout 400s
    wait_until "the cluster is healthy again" is_healthy 6
    echo "${fault:?}: took $(seconds_since_fault) s, forecast $(answer '.clusters[0].rollout.seconds') s" | tee -a summary
    expect_downtime "$(answer '.clusters[0].rollout.downtimeSeconds * 1000 | round')"
}

# merge_upgrade EDIT: with minReadySeconds, each old replica has time to try a full resync from its new master.
merge_upgrade() {
    local pod
    deploy_for_change 's/redis:8.8.0/redis:7.2.11/; s/^  replicas:/  minReadySeconds: 10\n&/'
    promote_last_pods
    propose "$1"
    check "diff forecasts emptied replicas" forecasts_harm emptiedReplicas
    for pod in 0 1 2; do kube logs --follow "$statefulset-$pod" >"old-$pod.log" & done
    merge
    check "an old replica fails to read its master's RDB" grep -E "Can't handle RDB format|Wrong signature" old-?.log
    echo "$(grep -lE "Can't handle RDB format|Wrong signature" old-?.log | wc -l) replicas were emptied; forecast:" \
        "$(answer '.clusters[0].rollout.harms[0].words')" >>summary
    expect_all_keys
}

# run_plan PODS SHARDS [DOWNTIME]: runs the plan to its end.
run_plan() {
    start_apply "${apply_options[@]:?}"
    finish_apply "${apply_status:-0}"
    echo "$fault: took $(seconds_since_fault) s, the plan forecasts $(plan .cost.seconds) s" | tee -a summary
    # shellcheck disable=SC2034 # is_healthy reads it.
    shards=$2
    patience=20 wait_until "the cluster is healthy with $1 pods in $2 shards" is_healthy "$1"
    expect_downtime "${3:-0}"
    expect_writes_kept
    expect_all_keys
    check "no replica is on its master's worker" replicas_are_elsewhere
}

# Like run_plan. Merging the manifests must then change nothing.
finish_plan() {
    run_plan "$@"
    check "a merge would change nothing" kubectl diff -f manifests
    kubectl apply -f manifests
}

# plan_upgrade EDIT PATTERN: INFO server must match the pattern afterwards.
plan_upgrade() {
    local pod
    deploy_for_change s/redis:8.8.0/redis:7.2.11/
    promote_last_pods
    propose "$1"
    begin_fault "the plan"
    finish_plan 6 3
    for pod in {0..5}; do check "$statefulset-$pod has the new version" replies "$pod" "$2" INFO server; done
    expect_no_change 1 rehearse apply fix --undo --yes
}

is_moving_slots() { grep -qE 'move [0-9,]+ slots' apply.log; }

# kill_master POD: sends SIGKILL to the server of that pod.
kill_master() {
    local id
    id=$(kube get pod "$1" -o 'jsonpath={.status.containerStatuses[0].containerID}')
    nsenter --target "$(cat "/run/lab/workers/$(worker_of "${1##*-}")/pid")" --mount \
        ctr -n k8s.io tasks kill --signal SIGKILL "${id##*/}"
}

# add_shard_under_trouble SECONDS: kills rehearse apply during one move, and the source that long into another.
add_shard_under_trouble() {
    begin_fault "a fourth shard, with apply and a master killed"
    start_apply "${apply_options[@]}"
    attend_until is_moving_slots
    sleep 0.3
    kill -KILL "${apply_pid:?}"
    finish_apply 137
    start_apply "${apply_options[@]}"
    attend_until is_moving_slots
    sleep "$1"
    kill_master "$(sed -En 's/.* slots from ([^ ]*) .*/\1/p' apply.log | tail -n 1)"
    # A crash may cost a master its last writes, so the result is not verified.
    finish_apply 3
    # The crash itself stops writes, for at most the time of a failover.
    apply_status=3 finish_plan 8 4 9000
}

has_printed() { grep -q "$1" apply.log; }

# deploy_without_forks EDIT: like deploy_for_change. A bulk load or a move of slots would start snapshots and AOF
# rewrites at random moments, and their children would take the lab's cores from the servers.
deploy_without_forks() {
    printf '    %s\n' 'save ""' 'auto-aof-rewrite-percentage 0' >>manifests/config.yaml
    deploy_for_change "$1"
}

# time_resharding KEYS PODS: adds a shard, and compares the time in which slots move with the forecast.
# The forecast gets the times that depend on the machine: of a hop, of a command, and of a save of nodes.conf.
time_resharding() {
    local latency command save start measured forecast
    fill_all_slots "$1"
    start=${EPOCHREALTIME/./}
    redis 0 -r 20000 PING >/dev/null
    latency=$(((${EPOCHREALTIME/./} - start) / 40000))
    start=${EPOCHREALTIME/./}
    redis 0 -r 5000 CLUSTER SAVECONFIG >/dev/null
    save=$(((${EPOCHREALTIME/./} - start) / 5000 - 2 * latency))
    command=$(redis 0 INFO commandstats | grep -oP '^cmdstat_set:.*usec_per_call=\K[0-9.]+')
    propose "s/replicas: .*/replicas: $2/" --set "environment.network.betweenHosts=${latency}us" \
        --set "demand.server.commandTime=${command}us" \
        --set environment.nfs.rtt=1us --set "environment.nfs.commit=${save}us"
    begin_fault "$1 keys, $2 pods"
    start_apply "${apply_options[@]}"
    attend_until has_printed '] Move the slots'
    start=$(milliseconds)
    attend_until has_printed '] Check the roles'
    measured=$(($(milliseconds) - start)) forecast=$(answer '.clusters[0].plan.reshardingSeconds * 1000 | round')
    finish_apply 0
    echo "$fault: slots moved for $measured ms, forecast $forecast ms ($latency us a hop, $command us a SET, $save us a save)" | tee -a summary
    finish_plan "$2" $(($2 / 2))
    check "the time is within a factor of 1.5" [ $((2 * measured <= 3 * forecast && 2 * forecast <= 3 * measured)) = 1 ]
}
