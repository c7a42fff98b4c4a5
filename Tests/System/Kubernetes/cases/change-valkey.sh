# shellcheck shell=bash
# The plan goes from Redis 7.2 to Valkey 9.0, whose image has no redis-cli.
plan_upgrade "${to_valkey:?}" valkey_version:9
