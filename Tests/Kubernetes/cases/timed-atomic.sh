# shellcheck shell=bash
# The forecast time of a resharding by atomic migration, for two sizes.
deploy_for_change ''
time_resharding 400000 8
time_resharding 4000000 10
