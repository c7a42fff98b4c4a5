# shellcheck shell=bash
# A dump with data, in which a worker holds a whole shard. One plan takes it from DOWN to green without downtime.
# Then all pods are deleted ten times behind a DNS cache.
add_workers node1 node2 node3
deploy node1 node2 node3 node1 node3 node2
start_dns 30
fill 300000
ask kubectl rehearse -n shop --accept nfs-stall --accept lose-nfs --skip new-workers --patch fix
check "the loss of a worker is DOWN" answer '.clusters[0].events | any(.id == "lose-worker" and .status == "down")'
check "the plan meets the goal" answer .clusters[0].plan.meetsGoal
restart_promise=$(promised restart-all)
revisions() { kube get controllerrevisions --no-headers | wc -l; }

track_pods
begin_fault "apply"
apply_patch 6
check "no hook has held up its pod" [ "$(seconds_since_fault)" -lt 400 ]
expect_no_downtime
check "there was one rollout" [ "$(revisions)" = 2 ]
check "each pod was replaced once" [ "$(count_replacements)" = 6 ]

ask kubectl rehearse -n shop --accept nfs-stall --accept lose-nfs
check "the running cluster is green" answer '.clusters[0] | (.fixes | length) == 0 and .plan.meetsGoal'

pod_ids() { kube get pods --selector app=cache -o json | jq -r '.items[].metadata.uid'; }
are_gone() { ! grep -qxF "$1" <<<"$(pod_ids)"; }

keys=$(count_keys)
for trial in {1..10}; do
    # The cache has the addresses that are about to become wrong.
    getent ahosts cache-rejoin.shop.svc >/dev/null
    begin_fault "delete all pods, trial $trial"
    old_pods=$(pod_ids)
    # kubectl's own wait can hang when a new pod takes the name of an old one.
    kube delete pods --selector app=cache --wait=false
    wait_until "the old pods are gone" are_gone "$old_pods"
    wait_until "the cluster is healthy again" is_healthy 6
    expect_downtime "$restart_promise"
done
check "no key is lost" [ "$(count_keys)" = "$keys" ]
