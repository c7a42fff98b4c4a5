# shellcheck shell=bash
# A plain rollout from Redis 7.2 to 8.8 empties old replicas, as diff forecasts.
merge_upgrade s/redis:7.2.11/redis:8.8.0/
