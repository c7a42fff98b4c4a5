# shellcheck shell=bash
# The forecast time of a resharding by atomic migration, for two sizes.
deploy_without_forks ''
# With fewer keys, the calls of kubectl take longer than the move.
time_resharding 3000000 8
time_resharding 9000000 10
