# shellcheck shell=bash
# Runs `rehearse apply` on the folder "fix" for a cluster of six pods, interrupts it, and checks the result.
: "${statefulset:?}" "${selector:?}"

apply_options=(--yes --no-forecast)
# A case with several plans may change the folder that start_apply runs.
plan_folder=fix

# plan FILTER: prints a part of the plan, and fails if it is missing.
plan() { jq -er "$1" fix/rehearse.plan; }

# planned_replacements [POD]: of one pod or of all. The rollout replaces each once, and so does a move to a new worker.
planned_replacements() {
    answer "[.clusters[0].fixes[] | select(.key == \"add-worker\") | .title | scan(\"$statefulset-([0-5])\")[0]]
        + [range(6) | tostring] | map(select(startswith(\"${1:-}\"))) | length"
}

list_objects() {
    kube get statefulsets,configmaps,services,pdb,cronjobs,serviceaccounts,roles,rolebindings,pvc -o json
}
list_cordoned() { kubectl get nodes --field-selector spec.unschedulable=true -o name; }

# Prints the state that --undo must restore. Of the ConfigMap with the lock, it prints only the name.
describe_configuration() {
    list_objects | jq --sort-keys '.items[]
        | if .metadata.labels["app.kubernetes.io/managed-by"] == "rehearse" then del(.data) else . end
        | {kind, name: .metadata.name, spec, data}'
    kube get secrets --selector 'owner!=helm' -o name
    list_cordoned
    list_roles
}

# Also prints the traces of a change that was taken back.
describe_history() {
    describe_configuration
    list_objects | jq -c '.items[] | [.kind, (.metadata | .name, .uid, .generation)]'
    kube get pods --selector "$selector" -o 'custom-columns=:metadata.name,:metadata.uid,:..restartCount'
    kube get controllerrevisions,secrets -o name
    redis 0 CLUSTER INFO | grep cluster_current_epoch
}

# is_unchanged FILE COMMAND: the command still prints the contents of the file.
is_unchanged() { "$2" | diff -u "$1" - >&2; }

# expect_no_change STATUS COMMAND...: the command ends with that status, and changes nothing. Writes output.log.
expect_no_change() {
    local status=0
    step "${*:2}"
    describe_history >history.txt
    timeout 300 "${@:2}" </dev/null >output.log 2>&1 || status=$?
    sed 's/^/  | /' output.log
    check "\"${*:2}\" exits with $1 (found $status)" [ "$status" = "$1" ]
    check "\"${*:2}\" changes nothing" is_unchanged history.txt describe_history
}

# expect_no_restart COMMAND...
expect_no_restart() {
    local revision replaced
    step "$*"
    revision=$(statefulset_has .status.updateRevision) replaced=$(count_replacements)
    "$@"
    wait_until "the controller has seen the StatefulSet" statefulset_has '.status.observedGeneration == .metadata.generation'
    check "\"$*\" keeps the pod template" statefulset_has ".status.updateRevision == $revision"
    sleep 5
    check "\"$*\" replaces no pod" [ "$(count_replacements)" = "$replaced" ]
}

# Saves the state with which the later checks compare.
remember_start() {
    wait_until "all pods are Ready" statefulset_has '.status.readyReplicas == 6'
    describe_configuration >start.txt
    original_strategy=$(statefulset_has .spec.updateStrategy)
    track_pods
}

# start_apply OPTION...: starts the program in the background, with its output in apply.log.
start_apply() {
    step "rehearse apply $plan_folder $*"
    rm -f /run/lab/keyboard apply.log
    touch apply.log
    mkfifo /run/lab/keyboard
    exec {keyboard}<>/run/lab/keyboard
    # A shell's background jobs ignore SIGINT.
    env --default-signal rehearse apply "$plan_folder" "$@" </run/lab/keyboard >apply.log 2>&1 &
    apply_pid=$! lines_seen=0 last_output=$SECONDS
}

apply_is_running() { kill -0 "$apply_pid" 2>/dev/null; }

# Shows the program's new lines, and acts as the operator at each manual step.
read_apply_output() {
    local line lines
    mapfile -s "$lines_seen" lines <apply.log
    for line in "${lines[@]}"; do
        [[ $line == *$'\n' ]] || break
        line=${line%$'\n'} lines_seen=$((lines_seen + 1)) last_output=$SECONDS
        printf '%4d s | %s\n' "$SECONDS" "$line"
        if [[ $line == "MANUAL STEP: "* ]]; then
            on_manual_step "${line#MANUAL STEP: }"
            echo >&"$keyboard"
        fi
    done
}

# attend_until COMMAND...: follows the program until the command succeeds or the program ends.
attend_until() {
    while apply_is_running && ! "$@"; do
        read_apply_output
        ((SECONDS - last_output < 300)) || fail "rehearse apply hangs: it printed nothing for 300 s"
        sleep 0.1
    done
}

# finish_apply STATUS: waits for the program to end with that status.
finish_apply() {
    local status=0
    attend_until false
    wait "$apply_pid" || status=$?
    read_apply_output
    exec {keyboard}>&-
    check "rehearse apply exits with $1 (found $status)" [ "$status" = "$1" ]
}

milliseconds() { echo $((${EPOCHREALTIME/./} / 1000)); }
has_replaced() { [ -s apply.log ] && [ "$(count_replacements)" -ge "$1" ]; }
# has_reached MILLISECONDS REPLACEMENTS: either one is enough.
has_reached() { [ "$(milliseconds)" -ge "$1" ] || has_replaced "$2"; }

# send_signal SIGNAL: signals only the program, so that a kubectl or helm that it has started may outlive it.
send_signal() {
    if ! kill -s "$1" "$apply_pid" 2>/dev/null; then
        finish_apply 0
        fail "rehearse apply ended before SIG$1, after $(count_replacements) replaced pods"
    fi
    echo "SIG$1 at $(seconds_since_fault) s, after $(count_replacements) replaced pods" | tee -a signals.log
    if [ "$1" = KILL ]; then finish_apply 137; else finish_apply 130; fi
}

# interrupt_apply SIGNAL...: starts the program once for each signal, and sends it at a random moment.
# Each signal has its own part of the rollout, counted in replaced pods, so they are spread out at any speed.
interrupt_apply() {
    local signal total longest first last delay part=0
    total=$(planned_replacements)
    longest=$(plan ".cost.seconds * 1000 / $# | ceil")
    RANDOM=${SEED:=1}
    for signal; do
        first=$((part * total / $#)) part=$((part + 1))
        last=$((part < $# ? part * total / $# + 1 : total))
        delay=$((RANDOM * longest / 32768))
        start_apply "${apply_options[@]}"
        attend_until has_replaced "$first"
        attend_until has_reached $(($(milliseconds) + delay)) "$last"
        send_signal "$signal"
    done
    echo "SEED=$SEED: interrupted at $(cut -d' ' -f3 signals.log | xargs) s" >>summary
}

# Checks the cluster after a successful run, and the downtime since begin_fault.
expect_finished_rollout() {
    echo "${fault:?}: took $(seconds_since_fault) s, the plan forecasts $(plan '.cost.seconds | round') s" | tee -a summary
    check "the update strategy is restored" statefulset_has ".spec.updateStrategy == $original_strategy"
    check "the rollout is complete" kube rollout status "statefulset/$statefulset" --timeout 5s
    check "all pods are up to date" statefulset_has '.status.updatedReplicas == 6'
    check "no worker is cordoned" [ -z "$(list_cordoned)" ]
    patience=20 wait_until "the cluster is healthy" is_healthy 6
    expect_downtime "$(plan '.cost.downtime * 1000 | round')"
    expect_writes_kept 0
}

# Runs the program to its end, and then once more.
complete_apply() {
    local pod found planned
    start_apply "${apply_options[@]}"
    finish_apply 0
    expect_finished_rollout
    for pod in {0..5}; do
        found=$(count_replacements "$pod") planned=$(planned_replacements "$pod")
        check "$statefulset-$pod was replaced 1 to $planned times (found $found)" [ $((found >= 1 && found <= planned)) = 1 ]
    done
    expect_no_change 0 rehearse apply fix --yes --no-forecast
}

# The plan has no forecast for the way back, so that of the way there applies.
undo_apply() {
    begin_fault "undo"
    start_apply --undo --yes --no-forecast
    finish_apply 0
    expect_finished_rollout
    check "the objects and roles are as at the start" is_unchanged start.txt describe_configuration
}
