# shellcheck shell=bash
# The life of a cluster on Valkey 9, which moves slots atomically. See library/life.sh.
begin_life "${to_valkey:?}" valkey new-valkey
life_with_fixes shutdown-on-sigterm
life_with_upgrade s/valkey:9.0.3/valkey:9.1.0/
propose 's/replicas: 6/replicas: 8/'
finish_change "the fourth shard"
propose 's/replicas: 8/replicas: 6/'
finish_change "three shards again"
