# shellcheck shell=bash
# kubectl rehearse replay explains a deletion, a kill and a rolling restart afterwards, from the logs that are left.
: "${fault:=}"
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1

# explain CAUSE: the incidents since the fault have that cause, and their ranges contain the writer's downtime.
explain() {
    local measured since status=0
    wait_until "the cluster is healthy again" is_healthy 6
    wait_until "writes resume" takes_writes
    measured=$(python3 "${tests:?}/library/writer.py" downtime writes.log "${fault_time:?}" "$EPOCHREALTIME")
    since=$(date -u -d "@$((${fault_time%.*} - 1))" '+%F %T')
    kubectl rehearse replay -n shop --since 1h --report "${fault:?}.html" -o json >"$fault.json" || status=$?
    check "the replay does not disagree (status $status)" grep -qx '[03]' <<<"$status"
    jq --arg since "$since" '[.recordings[].incident | select(.began >= $since)]
        | {causes: map(.cause) | unique, low: (map(.shortest) | add / 1000), high: (map(.longest // 1e9) | add / 1000)}' \
        "$fault.json" >answer.json
    echo "$fault: $measured s of downtime, and the logs show $(jq -c . answer.json)" | tee -a summary
    check "the range contains the downtime" answer ".low - 0.5 <= $measured and $measured <= .high + 0.5"
    check "the cause is $1" answer ".causes == [\"$1\"]"
}

begin_fault deletion
kube delete pod cache-0
explain shutdown

begin_fault "killed master"
kill_master cache-1
sleep 3
explain killed

begin_fault "rolling restart"
kube rollout restart statefulset/cache
kube rollout status statefulset/cache --timeout 400s
explain shutdown
