# shellcheck shell=bash
# A running release of the chart. The advice goes into its values: a spread constraint, a hook and a failback job.
echo "existingSecret: cache" >values.yaml
add_workers node1 node2 node3
start_pods "node1 node2 node3 node2 node3 node1" helm install cache ./chart -n shop -f values.yaml
form_cluster 6
save_state
input=(--chart ./chart -f values.yaml --release cache --namespace shop state.yaml nodes.txt)
ask rehearse "${input[@]}" --skip data-moves --patch fix
check "a drain is too slow without the patch" not rehearse "${input[@]}" --fail-on drain:1s --no-advice
check "a drain is fast with the patch laid over the input" rehearse "${input[@]}" fix --fail-on drain:1s --no-advice
apply_patch 6
check "the release has the spread constraint and the failback job" \
    release_has '(.topologySpreadConstraints | length) == 1 and any(.extraDeploy[]; tostring | test("CronJob"))'

drain node1 "$(promised drain)"
kubectl uncordon node1
wait_until "the cluster is healthy again" is_healthy 6
run_failback_job
check "each worker has one master" masters_are_spread
lose_workers node2 "$(promised lose-worker)"
