# shellcheck shell=bash
# The life of a cluster on Redis 7.2, which moves slots key by key. See library/life.sh.
begin_life s/redis:8.8.0/redis:7.2.5/ older-redis old-redis
life_with_fixes replica-lazy-flush slave-lazy-flush
life_with_upgrade s/redis:7.2.5/redis:7.2.11/

propose 's/replicas: 6/replicas: 8/'
expect_no_change 1 rehearse apply fix --yes
check "apply names the big key" grep -F '{m59}big' output.log
sed -i 's/cluster-node-timeout 5000/cluster-node-timeout 15000/; s/replicas: 8/replicas: 6/' manifests/statefulset.yaml
kubectl apply -f manifests
everywhere CONFIG SET cluster-node-timeout 15000
propose 's/replicas: 6/replicas: 8/'
finish_change "the fourth shard" cluster-node-timeout

propose 's/replicas: 8/replicas: 6/'
finish_change "three shards again"
