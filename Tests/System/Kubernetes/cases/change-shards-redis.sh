# shellcheck shell=bash
# Redis 8.8 gets a fourth shard by atomic migration, and --undo removes it.
deploy_for_change ''
propose 's/replicas: 6/replicas: 8/'
begin_fault "a fourth shard"
finish_plan 8 4
begin_fault undo
start_apply --undo --yes --no-forecast
finish_apply 0
shards=3 wait_until "the cluster is healthy with three shards" is_healthy 6
expect_no_downtime
expect_writes_kept
expect_all_keys
