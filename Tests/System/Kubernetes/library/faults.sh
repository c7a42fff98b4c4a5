# shellcheck shell=bash
# The faults. Each one takes the promised downtime in milliseconds, and checks it and the acknowledged writes.
: "${statefulset:?}"

# delete_master PROMISE
delete_master() {
    local pod
    pod=$(first_master)
    start_recorder
    begin_fault "delete the master $statefulset-$pod"
    kube delete pod "$statefulset-$pod"
    wait_until "the cluster is healthy again" is_healthy "$(pod_count)"
    expect_downtime "$1"
    expect_writes_kept
    expect_replay
}

# restart_pods PROMISE
restart_pods() {
    begin_fault "rolling restart"
    kube rollout restart "statefulset/$statefulset"
    kube rollout status "statefulset/$statefulset" --timeout 400s
    wait_until "the cluster is healthy again" is_healthy "$(pod_count)"
    expect_downtime "$1"
    expect_writes_kept
}

# drain WORKER PROMISE
drain() {
    begin_fault "drain $1"
    kubectl drain "$1" --delete-emptydir-data --timeout 180s
    sleep 5
    expect_downtime "$2"
    expect_writes_kept
}

# lose_workers "WORKER..." PROMISE
lose_workers() {
    local worker
    begin_fault "power off $1"
    for worker in $1; do worker off "$worker"; done
    expect_downtime "$2"
    expect_writes_kept 1
}

pod_count() { kube get statefulset "$statefulset" -o 'jsonpath={.spec.replicas}'; }
