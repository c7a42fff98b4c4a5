# shellcheck shell=bash
# The shipped manifests of `watch` work, with the shipped alert rules in a real Prometheus.
add_workers node1 node2 node3
# Both servers of the first shard run on node1.
deploy node1 node2 node3 node1 node3 node2
start_dns
prepare_watch node3 >>setup.log
kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted 2>/dev/null
kube create secret generic rehearse --from-file=password=<(printf %s "${password:?}")
kube create deployment other --image other --replicas 0 -- other "--password=$password"
start_prometheus

step "apply the manifests"
apply_watch
wait_until "watch is Ready" watch_is_ready True
kube logs --follow rehearse-0 >watch.log 2>&1 &
wait_until "the servers have their pods' and workers' labels" has_series \
    'count(rehearse_server_up{namespace="shop", pod=~"cache-.", node=~"node."} == 1) == 6'
patience=300 wait_until "there is a forecast" has_series 'rehearse_failover_forecast_high_seconds > 1'
wait_until "the loss of node1 is fatal" has_series 'rehearse_node_loss_survival_ratio{node="node1"} == 0'
check "the loss of node2 is survived" has_series 'rehearse_node_loss_survival_ratio{node="node2"} == 1'
echo "labels and a forecast after $SECONDS s" >>summary
for kind in secrets configmaps; do check "watch may not list $kind" not may_watch list $kind; done
recordings=/run/lab/volumes/recordings
check "the password is in none of watch's files" not grep -rqF "${password##* }" $recordings

step "take its rights away"
kube delete rolebinding rehearse
wait_until "watch is not Ready" watch_is_ready False
check "watch says why" watch_says /-/ready 'pods is forbidden'
check "its log says why" grep -q 'pods is forbidden' watch.log
sleep 5
check "Prometheus still scrapes it" has_series 'up == 1'
apply_watch
wait_until "watch is Ready again" watch_is_ready True

# From now on the seed's name resolves only to a server that is about to die.
kube patch service cache --patch '{"spec": {"selector": {"apps.kubernetes.io/pod-index": "0"}}}'
begin_fault "power off node1"
worker off node1
alert='ALERTS{alertname="RedisShardTakesNoWrites", severity="critical", alertstate="firing"}'
wait_until "the critical alert fires" has_series "$alert"
echo "the critical alert fired $(seconds_since_fault) s after the loss of a shard" >>summary

measure_from_now "restart watch during the downtime"
kube delete pod rehearse-0
wait_until "watch finds the cluster again" watch_says /metrics 'rehearse_shard_writable\{[^}]*\} 0'
kube logs --follow rehearse-0 >>watch.log 2>&1 &
echo "watch saw the cluster again $(seconds_since_fault) s after its pod was deleted" >>summary
# Longer than the rule's `for`, so that an alert that had to start again would show a gap.
sleep 70
check "Prometheus has the new pod's metrics" has_series 'rehearse_shard_writable == 0'
check "the alert has fired throughout" \
    not has_series "count_over_time(absent($alert)[$(seconds_since_fault)s:1s])"
check "the imported objects are private" [ "$(stat -c %a $recordings/model/kubernetes/objects.json)" = 600 ]
