# shellcheck shell=bash
# A cache under steady traffic with short TTLs: an undisturbed rollout is verified, and a flushed shard is reported.
configure maxmemory 200mb
configure maxmemory-policy volatile-lru
deploy_for_change 's/^    metadata:/&\n      annotations: {release: first}/'
contents fill
contents save contents.json

# Writes to all shards until the file "quiet" exists. Pods that are away make some calls fail.
start_traffic() {
    local script="local time = redis.call('TIME')
        for i = 1, 300 do redis.call('SET', KEYS[1] .. time[1] .. time[2] .. i, 1, 'EX', 2) end"
    rm -f quiet
    while [ ! -e quiet ]; do
        address=$(list_pods | cut -d' ' -f3 | shuf -n 1) || true
        for tag in a b c a b c a b c; do
            redis_at "$address" -c EVAL "$script" 1 "{$tag}" || true
            sleep 0.2
        done
    done >traffic.log 2>&1 &
}

start_traffic
propose 's/release: first/release: second/'
start_apply "${apply_options[@]:?}"
finish_apply 0
grep -A 9 '^Keys:' apply.log | tee -a summary
check "the result is verified" has_printed 'the result is verified'
check "keys have expired meanwhile" grep -E '^Keys: .*; [1-9][0-9]{3,} expired' apply.log
check "the offsets were equal at each handover" grep -E 'handover: ([1-9]) of \1 seen equal' apply.log
touch quiet
wait_until "only the long-lived keys are left" contents compare contents.json
kubectl apply -f manifests

start_traffic
propose 's/release: second/release: third/'
start_apply "${apply_options[@]}"
attend_until has_printed 'replace pod'
redis "$(list_masters | cut -d' ' -f1 | head -n 1)" FLUSHALL
finish_apply 3
grep -A 3 LOST apply.log | tee -a summary
check "the flush is named" has_printed 'a client ran FLUSHALL'
check "nothing is called verified" not has_printed verified
touch quiet
