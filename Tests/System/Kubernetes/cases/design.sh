# shellcheck shell=bash
# No cluster yet. The design for the loss of a zone is created by its own plan, and then loses a worker.
: "${password:?}"
add_workers node1:a node2:b node3:c node4:a
prepare_namespace
# The lab's volumes are folders, to which fsGroup does not apply.
install -d -m 777 /run/lab/volumes/volume-{0..9}
step "rehearse capacity --goal"
rehearse capacity --set demand.keys=100k --set demand.writes=1k --goal lose-zone:15s --set workers=3 \
    --release cache -n shop --patch fix -o json >answer.json

# node4 stays outside the pool.
on_manual_step() { kubectl label node node1 node2 node3 redis-pool=cache; }
run_commands
check "apply succeeds" [ "${commands_status:?}" = 0 ]
wait_until "the cluster is healthy" is_healthy 6
check "every pod becomes Ready" kube rollout status statefulset/cache --timeout 60s

# redis-cli may have chosen the planned roles by chance, so the plan has to repair the worst ones too.
# pod_on WORKER ROLE
pod_on() {
    local pod
    for pod in {0..5}; do
        if [ "$(worker_of "$pod")" = "$1" ] && replies "$pod" "^$2" ROLE; then echo "$pod"; fi
    done
}
for pair in node1:node2 node2:node1 node3:node3; do
    redis "$(pod_on "${pair%:*}" slave)" CLUSTER REPLICATE "$(redis "$(pod_on "${pair#*:}" master)" CLUSTER MYID)"
done
wait_until "the replicas follow their new masters" is_healthy 6
promoted=$(pod_on node1 slave)
redis "$promoted" CLUSTER FAILOVER
wait_until "cache-$promoted is a master" is_master "$promoted"
wait_until "the cluster is healthy with the worst roles" is_healthy 6
check "two masters share a worker" not masters_are_spread
check "a replica is on its master's worker" not replicas_are_elsewhere
# Without INSTALLED it refuses to touch a cluster that exists.
commands_fail
INSTALLED=yes run_commands
check "apply succeeds again" [ "$commands_status" = 0 ]
wait_until "the cluster is healthy again" is_healthy 6
check "no replica is on its master's worker" replicas_are_elsewhere
check "the masters are on three workers" masters_are_spread
start_writer

step "the running cluster passes the design's policy"
# The lab declares its volumes as NFS, on a server that is on none of the workers.
kubectl rehearse -n shop --policy fix/rehearse.policy --no-advice --quiet --set environment.nfs.server=outside

ask rehearse fix --no-advice --fail-on lose-worker,delete-master
delete_master "$(promised delete-master)"
masters_are_spread || run_failback_job
check "the masters are on three workers again" masters_are_spread
lose_workers node1 "$(promised lose-worker)"
