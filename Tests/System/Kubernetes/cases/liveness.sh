# shellcheck shell=bash
# A liveness probe that requires PONG keeps a killed master in a crash loop. The plan ends the loop, although
# rehearse apply is interrupted. Afterwards a killed master comes back with its keys, and a hung server is restarted.
cat >probe.yaml <<'END'
          livenessProbe:
            exec:
              command: [sh, -c, 'REDISCLI_AUTH="$REDIS_PASSWORD" redis-cli ping | grep -q PONG']
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 3
            terminationGracePeriodSeconds: 2
END
sed -i '/^          image:/r probe.yaml' manifests/statefulset.yaml
# A shard's 15,000 keys take over 15 s to load, without using a CPU. The server answers after each kilobyte.
configure key-load-delay 1000
configure loading-process-events-interval-bytes 1024
printf 'vouch directive/%s: the load time is stated\n' key-load-delay loading-process-events-interval-bytes >rehearse.policy
options=(-n shop --policy rehearse.policy --set environment.process.loading=18s --runs 4)
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
fill 45000
keys=$(count_keys)

restarts_of() { kube get pod "cache-$1" -o 'jsonpath={.status.containerStatuses[0].restartCount}'; }
has_restarted() { [ "$(restarts_of "$1")" -ge "$2" ]; }
probe_saw_failures() { kube get events -o json | jq -e 'any(.items[]; .message | test("failed liveness probe"))'; }

ask kubectl rehearse "${options[@]}"
check "the plan begins with the probe" answer '.clusters[0].fixes[0].key == "liveness"'

step "kill a master under the old probe"
kill_master cache-0
wait_until "cache-0 is in a crash loop" has_restarted 0 3
check "the liveness probe has stopped it" probe_saw_failures
check "it does not serve" not replies 0 PONG PING
echo "old probe: cache-0 has restarted $(restarts_of 0) times, and is not back" | tee -a summary

ask kubectl rehearse "${options[@]}" --goal kill-master:60s --patch fix
check "the repair changes the probe" answer '.clusters[0].fixes[0].title | test("accept LOADING")'
track_pods
begin_fault "apply with 2 kills"
kill_apply_after 'apply the changed objects' 1
start_apply "${apply_options[@]:?}"
attend_until has_replaced 2
send_signal KILL
start_apply "${apply_options[@]}"
finish_apply 0
wait_until "the cluster is healthy" is_healthy 6
check "each pod was replaced once" [ "$(count_replacements)" = 6 ]
for pod in {0..5}; do check "no probe has stopped the new cache-$pod" not has_restarted "$pod" 1; done
expect_writes_kept 1

step "kill a master under the new probe"
pod=$(first_master)
own_keys=$(redis "$pod" DBSIZE)
kill_master "cache-$pod"
wait_until "cache-$pod loads its data" replies "$pod" loading:1 INFO persistence
wait_until "the cluster is healthy again" is_healthy 6
check "it has restarted only once" [ "$(restarts_of "$pod")" = 1 ]
check "it has all its keys" [ "$(redis "$pod" DBSIZE)" = "$own_keys" ]
check "no key is lost" [ "$(count_keys)" = "$keys" ]
echo "new probe: cache-$pod is back after 1 restart, with all $own_keys keys" | tee -a summary

step "a server stops answering"
redis "$pod" CLIENT PAUSE 100000 ALL
patience=60 wait_until "the probe restarts the hung server" has_restarted "$pod" 2
