# shellcheck shell=bash
# The way back by hand from docs/changes.md, after a replica has started with a version whose files the old one can't read.
deploy_for_change s/redis:8.8.0/redis:7.2.11/
propose s/redis:7.2.11/redis:8.8.0/
list_new_pods() {
    kube get pods -o json | jq -er '.items[] | select(.spec.containers[0].image == "redis:8.8.0") | .metadata.name[-1:]'
}
begin_fault "an upgrade that is given up"
start_apply --yes --no-forecast
attend_until list_new_pods
kill -INT "${apply_pid:?}"
finish_apply 130
wait_until "the new replica is in sync" is_healthy 6
expect_no_change 1 rehearse apply fix --undo --yes

sed -i 's/^  replicas:/  updateStrategy: {type: OnDelete}\n&/' old/statefulset.yaml
kubectl apply -f old
for pod in $(list_new_pods); do
    redis "$pod" CONFIG SET save '' appendonly no
    kube exec "cache-$pod" -- rm -rf /data/dump.rdb /data/appendonlydir
    kube delete pod "cache-$pod"
    wait_until "the old version is in sync" is_healthy 6
done
kube delete configmap rehearse-apply-cache
for pod in {0..5}; do check "cache-$pod has the old version" replies "$pod" redis_version:7.2 INFO server; done
expect_downtime 0
expect_all_keys
