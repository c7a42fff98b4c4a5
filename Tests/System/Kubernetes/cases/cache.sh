# shellcheck shell=bash
# The example session-cache gets a plan from its manifests alone, and stays green: a tainted worker joins, a worker is
# drained, all pods restart, and a worker dies.
# shellcheck disable=SC2034 # The library reads them.
statefulset=sessions selector='app=sessions,!job-name' password=
example=${tests:?}/../../../models/session-cache
rm manifests/*
sed -e '/storageClassName/d' -e 's/storage: 5Gi/storage: 1Gi/' "$example/kubernetes/redis.yaml" >manifests/redis.yaml
add_workers node1 node2 node3
start_pods "node1 node2 node3 node1 node3 node2" kubectl apply -f manifests >>setup.log
form_cluster 6 >>setup.log
start_dns
fill 30000
ask rehearse manifests "$example/kubernetes/nodes.yaml" --set cluster.replicas-per-master=1 --set demand.keys=30k \
    --accept lost-keys --patch fix
check "the plan leaves the roles to apply" answer '.clusters[0].fixes | any(.key == "roles")'
begin_fault "apply"
apply_patch 6
expect_no_downtime
check "no replica is on its master's worker" replicas_are_elsewhere
check "each worker has one master" masters_are_spread

add_workers gpu1
kubectl taint node gpu1 gpu=true:NoSchedule
ask kubectl rehearse -n shop --accept lost-keys --accept nfs-stall --accept lose-nfs --no-advice
check "nothing is DOWN, and check finds no problem" answer '.clusters[0] | .counts.down == 0 and .problems == null'
delete_master "$(promised delete-master)"
kubectl delete node gpu1
run_failback_job
drain node2 "$(promised drain)"
kubectl uncordon node2
wait_until "the cluster is healthy again" is_healthy 6

# The scheduler puts some shard on one worker in about half of the restarts.
for _ in {1..8}; do
    kube scale statefulset sessions --replicas 0
    kube wait pods --selector "$selector" --for delete --timeout 90s
    kube scale statefulset sessions --replicas 6
    wait_until "the cluster is healthy again" is_healthy 6
    replicas_are_elsewhere || break
done
check "a worker has a whole shard" not replicas_are_elsewhere
begin_fault "the failback job"
run_failback_job
expect_no_downtime
check "no replica is on its master's worker" replicas_are_elsewhere
check "each worker has one master" masters_are_spread
begin_fault "power off node3"
worker off node3
expect_downtime "$(promised lose-worker)"
