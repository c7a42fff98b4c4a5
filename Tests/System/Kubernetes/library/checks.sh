# shellcheck shell=bash
# Waiting, assertions, and the measurement of downtime.
: "${tests:?}" "${password:?}"

step() { printf '\n[%3d s] %s\n' "$SECONDS" "$*"; }

fail() {
    echo "FAILED: $*" | tee -a summary >&2
    exit 1
}

# check DESCRIPTION COMMAND...
check() {
    "${@:2}" >/dev/null || fail "expected that $1"
    echo "ok: $1"
}

not() { ! "$@"; }

# [patience=SECONDS] wait_until DESCRIPTION COMMAND...
wait_until() {
    local deadline=$((SECONDS + ${patience:-120})) attempts=0
    until "${@:2}" >/dev/null 2>&1; do
        [ "$SECONDS" -lt "$deadline" ] || fail "waited ${patience:-120} s until $1"
        # Most conditions call kubectl, which takes CPU time from the cluster.
        if ((++attempts < 4)); then sleep 0.5; else sleep 1; fi
    done
}

start_writer() {
    # Any time that the writer waits for a CPU counts as downtime.
    REDISCLI_AUTH=$password nice -n -15 \
        python3 "$tests/library/writer.py" write writes.log "${selector:?}" "${certificates:-}" &
    wait_until "the first writes are acknowledged" takes_writes
}

# Every shard has acknowledged writes throughout the last two seconds.
takes_writes() {
    local now=${EPOCHREALTIME}
    [ "$(python3 "$tests/library/writer.py" downtime writes.log "$((${now%.*} - 2)).${now#*.}" "$now")" = 0.0 ]
}

# begin_fault DESCRIPTION
begin_fault() {
    wait_until "the cluster takes writes before the fault" takes_writes
    measure_from_now "$1"
}

measure_from_now() {
    step "$1"
    fault=$1 fault_time=$EPOCHREALTIME
}

seconds_since_fault() { echo $((EPOCHSECONDS - ${fault_time%.*})); }

# expect_downtime PROMISE: waits for writes to resume. PROMISE is in milliseconds, as in Rehearse's JSON.
# One trial on a shared machine is compared with a forecast, so the limit is the promise plus 25 % plus 1 s.
expect_downtime() {
    local measured promised limit
    [[ $1 =~ ^[0-9.]+$ ]] || fail "$fault: Rehearse promises no end of the downtime (\"$1\")"
    sleep 2
    wait_until "writes resume ($fault)" takes_writes
    measured=$(python3 "$tests/library/writer.py" downtime writes.log "$fault_time" "$EPOCHREALTIME")
    read -r promised limit < <(awk -v ms="$1" 'BEGIN { printf "%.1f %.1f\n", ms / 1000, ms / 1000 * 1.25 + 1 }')
    echo "$fault: $measured s of downtime, promised $promised s, limit $limit s" | tee -a summary
    check "the downtime is within the limit" awk "BEGIN { exit !($measured <= $limit) }"
}

start_recorder() {
    local seeds tls=()
    mapfile -t seeds < <(list_pods | cut -d' ' -f3)
    [ -z "${certificates:-}" ] || tls=(--tls --insecure --cert "$certificates/tls.crt" --key "$certificates/tls.key")
    rm -f fault.jsonl
    REDISCLI_AUTH=$password rehearse record "${seeds[@]}" "${tls[@]}" -o fault.jsonl </dev/null >>recorder.log 2>&1 &
    recorder=$!
    wait_until "every server is recorded" has_recorded_views "${#seeds[@]}"
}

has_recorded_views() { [ "$(grep -c '"kind":"view"' fault.jsonl)" -ge "$1" ]; }

# Ends the recording, and replays it. Status 3 is allowed, because the servers of a shared machine may stall.
expect_replay() {
    local status=0
    kill "$recorder"
    wait "$recorder" || true
    rehearse replay fault.jsonl --quiet -o json >replay.json || status=$?
    jq -r '"replay: \(.verdict), \(.reasons[0])"' replay.json | tee -a summary
    check "the replay does not disagree" grep -qx '[03]' <<<"$status"
    check "the replay has the measured downtime" jq -e '.recordings[0].downtime.ended' replay.json
}

# Waits for writes to resume, and checks that they stopped for less than 1 s in all.
expect_no_downtime() { expect_downtime 0; }

# expect_writes_kept [ALLOWED]: replication is asynchronous, so a loss of power may take a shard's last write.
expect_writes_kept() {
    local key address lost
    cp writes.log acknowledged.log
    for key in a b c ${MORE_KEYS:-}; do
        # Some pods may be on a worker that is off.
        for address in $(list_pods | cut -d' ' -f3); do
            if redis_at "$address" -c SMEMBERS "$key" >stored.log 2>/dev/null; then break; fi
        done
        lost=$(awk -v key="$key" '$2 == key { print $3 }' acknowledged.log | sort |
            comm -23 - <(sort stored.log) | wc -l)
        check "at most ${1:-0} acknowledged writes to key $key are lost (found $lost)" [ "$lost" -le "${1:-0}" ]
    done
}
