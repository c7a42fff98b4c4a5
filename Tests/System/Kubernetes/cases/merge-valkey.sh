# shellcheck shell=bash
# A plain rollout from Redis 7.2 to Valkey 9.0 empties old replicas, as diff forecasts.
merge_upgrade "${to_valkey:?}"
