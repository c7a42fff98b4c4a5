# shellcheck shell=bash
# The forecast time of a resharding key by key, for two sizes.
deploy_without_forks s/redis:8.8.0/redis:7.2.11/
time_resharding 400000 8
time_resharding 4000000 10
check "apply says that it searches for big keys" grep -qE 'Measuring [0-9,]+ keys of' log
