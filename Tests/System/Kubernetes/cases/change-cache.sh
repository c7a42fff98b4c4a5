# shellcheck shell=bash
# A cache that saves nothing keeps its keys if the plan restarts it, and loses them in a plain rollout.
configure appendonly no
configure save '""'
configure repl-diskless-load swapdb
deploy_for_change 's/^    metadata:/&\n      annotations: {release: first}/'
propose 's/release: first/release: second/'
begin_fault "the plan"
finish_plan 6 3

propose 's/release: second/release: third/'
check "diff forecasts lost keys" forecasts_harm lostKeys
merge
echo "$(count_keys) of ${keys:?} keys are left; forecast: $(answer '.clusters[0].rollout.harms[0].words')" >>summary
check "a shard has lost its keys" [ "$(count_keys)" -lt $((keys * 3 / 4)) ]
