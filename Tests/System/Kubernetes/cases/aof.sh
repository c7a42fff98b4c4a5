# shellcheck shell=bash
# Servers without an AOF lose keys if a master crashes. The advice turns it on, and no restart on the way loses any.
configure appendonly no
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
fill 30000
keys=$(count_keys)
# On NFS the AOF has a trade-off, so the plan leaves the choice to the user.
ask kubectl rehearse -n shop --goal kill-master --with aof --patch fix
check "a crash loses keys" answer '.clusters[0].events | any(.id == "kill-master" and .harm == "keysLost")'
check "the plan turns the AOF on" answer '.clusters[0].fixes | any(.key == "aof")'
apply_patch 6
expect_lasting_setting appendonly yes

# The kubelet updates a mounted ConfigMap within about a minute.
wait_until "cache-0 has the new file" kube exec cache-0 -- grep -q 'appendonly yes' /etc/redis/redis.conf
begin_fault "a master exits without a snapshot"
redis 0 SHUTDOWN NOSAVE NOW || true
sleep 3
wait_until "the cluster is healthy again" is_healthy 6
expect_writes_kept
check "no key is lost" [ "$(count_keys)" = "$keys" ]
