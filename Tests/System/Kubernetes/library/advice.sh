# shellcheck shell=bash
# Runs Rehearse, and applies its advice.
: "${statefulset:?}"

# ask COMMAND...: runs rehearse or its kubectl plug-in, and saves the answer as answer.json.
ask() {
    step "$*"
    [[ $* == *--replications* || $* == *--runs* ]] || set -- "$@" --replications 24
    "$@" --quiet -o json >answer.json
}

# answer FILTER: prints a part of the answer, and fails if it is missing.
answer() { jq -er "$1" answer.json; }

# promised EVENT: the p90 of the downtime that the overview promises once its fixes are applied.
promised() {
    answer ".clusters[0].events | map(select(.id == \"$1\") | (.fix // .).downtime.p90 // infinite) | max"
}

# Saves what manifests and charts don't show: the workers, the volumes, the placement and the servers' roles.
save_state() {
    kube get nodes,storageclasses,persistentvolumes,persistentvolumeclaims,pods -o yaml >state.yaml
    redis 0 CLUSTER NODES >nodes.txt
}

# confirm_manual_steps PATTERN: these steps need no action in this case.
confirmed='^$'
confirm_manual_steps() { confirmed=$1; }

# on_manual_step TEXT: a case in which the operator has to act redefines this.
on_manual_step() { [[ $1 =~ $confirmed ]] || fail "unexpected manual step: $1"; }

# run_commands [OPTION...]: applies the plan in fix, and acts as the operator at each manual step.
# shellcheck disable=SC2120 # Some cases pass --recover.
run_commands() {
    local line enter script
    step "rehearse apply fix --yes $*"
    rm -f /run/lab/keyboard
    mkfifo /run/lab/keyboard
    exec {enter}<>/run/lab/keyboard {script}< <(
        rehearse apply fix --yes --no-forecast "$@" </run/lab/keyboard 2>&1 &&
            echo "exit status 0" || echo "exit status $?"
    )
    commands_status=
    while IFS= read -r -t 300 -u "$script" line; do
        echo "  | $line"
        case $line in
        "MANUAL STEP: "*)
            on_manual_step "${line#MANUAL STEP: }"
            echo >&"$enter"
            ;;
        *"exit status "*) commands_status=${line##* } ;;
        esac
    done
    exec {enter}>&- {script}<&-
    [ -n "$commands_status" ] || fail "apply hangs: it printed nothing for 300 s"
}

commands_fail() {
    run_commands
    check "apply fails" [ "$commands_status" != 0 ]
}

# apply_patch COUNT: applies the plan, which must succeed, keep all writes and leave COUNT healthy servers.
apply_patch() {
    run_commands
    check "apply succeeds (exit status $commands_status)" [ "$commands_status" = 0 ]
    check "the rollout is complete when apply ends" kube rollout status "statefulset/$statefulset" --timeout 5s
    wait_until "the cluster is healthy after apply" is_healthy "$1"
    expect_writes_kept
}

# These take a jq filter.
statefulset_has() { kube get statefulset "$statefulset" -o json | jq -e "$1"; }
release_has() { helm get values cache -n shop -o json | jq -e "$1"; }

# expect_lasting_setting DIRECTIVE VALUE: every server has the value, including one that restarts now.
expect_lasting_setting() {
    local pod
    pod=$(first_replica)
    kube delete pod "$statefulset-$pod"
    wait_until "the cluster is healthy again" is_healthy 6
    for pod in {0..5}; do check "$statefulset-$pod has $1 $2" replies "$pod" "^$1.$2\$" CONFIG GET "$1"; done
}

# run_failback_job [SECONDS]: runs the CronJob's job now, with a quiet time of 4 node timeouts instead of 30 minutes.
run_failback_job() {
    local job=failback-$SECONDS quiet=${1:-20}
    step "run the failback job"
    sleep $((quiet + 1))
    kube create job "$job" --from "cronjob/$statefulset-failback" --dry-run=client -o json |
        jq --arg quiet "$quiet" '(.. | objects | select(.name == "FAILBACK_QUIET_SECONDS") | .value) = $quiet' |
        kube create -f -
    wait_until "the failback job ends" job_has "$job" '.succeeded or .failed'
    kube logs "job/$job" --all-containers
    check "the failback job succeeds" job_has "$job" .succeeded
}

job_has() { kube get job "$1" -o json | jq -e ".status | $2"; }

# Runs the intervention's commands after the delay that Rehearse assumes, and checks the promised downtime.
intervene() {
    local delay
    delay=$(answer '.intervention.at / 1000 | floor')
    answer '.intervention.commands[]' >intervention.sh
    sleep $((delay - $(seconds_since_fault)))
    check "writes don't resume by themselves" not takes_writes
    measure_from_now "$(answer .intervention.title)"
    sh -e intervention.sh </dev/null &
    expect_downtime "$(answer '.intervention | .outage.p90 - .at')"
    wait $! || fail "the commands of the intervention ended with status $?"
}
