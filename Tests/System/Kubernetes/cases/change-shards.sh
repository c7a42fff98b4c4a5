# shellcheck shell=bash
# Three shards become four and three again, key by key.
deploy_for_change s/redis:8.8.0/redis:7.2.11/
propose 's/replicas: 6/replicas: 8/'
add_shard_under_trouble 0.7
propose 's/replicas: 8/replicas: 6/'
begin_fault "back to three shards"
finish_plan 6 3
