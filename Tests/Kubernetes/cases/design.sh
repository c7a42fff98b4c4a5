# shellcheck shell=bash
# No cluster yet. The design for the loss of a zone is created by its own commands.sh, and then loses a worker.
: "${password:?}"
add_workers node1:a node2:b node3:c node4:a
prepare_namespace
# The lab's volumes are folders, to which fsGroup does not apply.
install -d -m 777 /run/lab/volumes/volume-{0..8}
step "rehearse capacity --goal"
rehearse capacity --set demand.keys=100k --set demand.writes=1k --goal lose-zone:15s --release cache -n shop \
    --patch fix -o json >answer.json

# node4 stays outside the pool.
on_manual_step() { kubectl label node node1 node2 node3 redis-pool=cache; }
run_commands
check "commands.sh succeeds" [ "${commands_status:?}" = 0 ]
wait_until "the cluster is healthy" is_healthy 6
check "every pod becomes Ready" kube rollout status statefulset/cache --timeout 60s

# redis-cli may have chosen the planned roles by chance, so the script has to repair the worst ones too.
sed "s/assign_roles '[^']*'/assign_roles '1:1:1 1:1:2 2:2:3 2:2:3 3:3:1 3:3:2'/" fix/commands.sh >fix/misplace.sh
INSTALLED=yes sh fix/misplace.sh
check "two masters share a worker" not masters_are_spread
check "a replica is on its master's worker" not replicas_are_elsewhere
INSTALLED=yes run_commands
check "commands.sh succeeds again" [ "$commands_status" = 0 ]
wait_until "the cluster is healthy again" is_healthy 6
check "no replica is on its master's worker" replicas_are_elsewhere
check "the masters are on three workers" masters_are_spread
start_writer
# Without INSTALLED it refuses to touch a cluster that exists.
commands_fail

step "the running cluster passes the design's policy"
kubectl rehearse -n shop --policy fix/rehearse.policy --no-advice --quiet

ask rehearse fix --no-advice --fail-on lose-worker,delete-master
delete_master "$(promised delete-master)"
masters_are_spread || run_failback_job
check "the masters are on three workers again" masters_are_spread
lose_workers node1 "$(promised lose-worker)"
