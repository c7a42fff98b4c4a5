# shellcheck shell=bash
# Plain merges add two idle pods, and later delete a shard. In between, the plan adds that shard by atomic migration.
deploy_for_change "${to_valkey:?}"
propose 's/replicas: 6/replicas: 8/'
merge
check "the new pods have not joined" replies 0 cluster_known_nodes:6 CLUSTER INFO
kubectl apply -f old
kube wait --for delete pod/cache-6 pod/cache-7
add_shard_under_trouble 0

propose 's/replicas: 8/replicas: 6/'
check "diff forecasts slots without an owner" forecasts_harm unownedSlots
kubectl apply -f manifests
sleep 20
check "the cluster is down" not takes_writes
echo "plain merge: $(redis 0 CLUSTER INFO | grep slots_fail); forecast: $(answer '.clusters[0].rollout.harms[0].words')" >>summary
