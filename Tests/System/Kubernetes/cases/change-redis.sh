# shellcheck shell=bash
# The plan goes from Redis 7.2 to 8.8 without downtime, and refuses to go back.
plan_upgrade s/redis:7.2.11/redis:8.8.0/ redis_version:8.8
