# shellcheck shell=bash
# A spread constraint honors taints. As forecast, the pods of a drained worker run on the other workers.
spread='maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor'
sed -i "s|^      containers:|      topologySpreadConstraints: [{$spread, labelSelector: {matchLabels: {app: cache}}}]\n&|" \
    manifests/statefulset.yaml
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse -n shop --no-advice
check "no pod is forecast to stay Pending" \
    answer '[.clusters[0].events[] | select(.id == "drain")] | length > 0 and (tostring | contains("Pending") | not)'
kubectl drain node1 --delete-emptydir-data --timeout 180s
wait_until "all servers run without node1" is_healthy 6
