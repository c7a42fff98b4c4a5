# shellcheck shell=bash
# A loaded cluster is restarted below and above its forecast breaking point. Above it, the plan gets the replicas back.
# Snapshots are slowed down to about 10 s, so that the result hardly depends on the speed of the machine.
configure rdb-key-save-delay 1000
configure save '""'
configure auto-aof-rewrite-percentage 0
configure client-output-buffer-limit 'replica 32mb 0 0'
# The forecast does not count on the room in socket buffers, which newer kernels let grow to 32 MiB.
sed -i '/^      containers:/i\      securityContext: {sysctls: [{name: net.ipv4.tcp_rmem, value: "4096 131072 1048576"}]}' \
    manifests/statefulset.yaml
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
fill 27000

# --from would measure this speed, and the plug-in takes the keys and the writes from INFO.
redis 0 BGSAVE
wait_until "the snapshot is written" replies 0 rdb_bgsave_in_progress:0 INFO persistence
seconds=$(redis 0 INFO persistence | sed -n 's/^rdb_last_bgsave_time_sec://p')
options=(-n shop --set demand.server.snapshotPerKey=100 --set "demand.server.snapshotRate=$((900 / seconds))kB/s")
echo 'vouch directive/rdb-key-save-delay: snapshotRate includes it' >rehearse.policy

# write_kilobytes RATE: overwrites a key of the first shard with that many kB a second, in place of the last such writer.
write_kilobytes() {
    [ -z "${loader:-}" ] || kill "$loader"
    head -c "$(($1 * 100))" /dev/zero >value
    REDISCLI_AUTH=${password:?} redis-cli -h "$(address_of 0)" -r -1 -i 0.1 -x SET '{b}load' <value >/dev/null &
    loader=$!
    sleep 3
}
full_resyncs() { redis 0 INFO stats | sed -n 's/^sync_full://p'; }
has_resynced() { [ "$(full_resyncs)" -ge "$1" ]; }

write_kilobytes 5000
# An AOF that is never rewritten does not fit its volume, which gives the exit status 2.
kubectl rehearse capacity "${options[@]}" --replications 2 -o json >answer.json || [ $? = 2 ]
check "the keys come from the servers" answer '.demand.keys >= 27000'
limit=$(answer '.limits[] | select(.name == "resync.buffer") | 5000 * .capacity / .use | floor')
echo "forecast breaking point: $limit kB/s" | tee -a summary

step "restart a replica at 75 % of the breaking point"
write_kilobytes $((limit * 3 / 4))
ask kubectl rehearse "${options[@]}" --policy rehearse.policy --no-advice
check "no resync is forecast to fail" answer '.clusters[0].events | all(.harm != "resyncFails")'
before=$(full_resyncs)
kube delete pod cache-3
wait_until "the cluster is healthy again" is_healthy 6
check "one full resync was enough" [ "$(full_resyncs)" = $((before + 1)) ]

step "restart it at 150 %"
write_kilobytes $((limit * 3 / 2))
ask kubectl rehearse "${options[@]}" --policy rehearse.policy --goal kill-master:60s --patch fix
check "a rolling restart is forecast to fail" \
    answer '.clusters[0].events | any(.id == "rolling-restart" and .harm == "resyncFails")'
kube delete pod cache-3
wait_until "three full resyncs have failed" has_resynced $((before + 5))
check "the replica is not in sync" not is_healthy 6
apply_patch 6
