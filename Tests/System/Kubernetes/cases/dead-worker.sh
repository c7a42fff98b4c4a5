# shellcheck shell=bash
# A worker with a whole shard dies, and a spread constraint keeps its pods from the others. The recovery names the commands.
add_workers node1 node2 node3
constraint='{maxSkew: 2, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule'
sed -i "/^      containers:/i\\      topologySpreadConstraints: [$constraint, labelSelector: {matchLabels: {app: cache}}}]" \
    manifests/statefulset.yaml
deploy node1 node2 node3 node1 node3 node2
worker off node1
wait_until "node1 is not Ready" not accepts_pods node1
ask kubectl rehearse -n shop --goal lose-worker --runs 4 --patch fix
on_manual_step() {
    jq -r '.. | .manual? // empty | .details[]' fix/recovery.plan >manual.sh
    check "the step deletes the Node" grep -q '^kubectl delete node node1' manual.sh
    sh manual.sh
}
run_commands --recover
check "the recovery succeeds" [ "${commands_status:?}" = 0 ]
wait_until "the cluster is healthy again" is_healthy 6
