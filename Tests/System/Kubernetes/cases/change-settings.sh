# shellcheck shell=bash
# The plan puts a change of the ConfigMap alone into effect. A second plan then leaves one of four workers.
deploy_for_change ''
edited=config propose 's/^    dir .*/&\n    maxmemory 200mb/'
begin_fault "a new setting"
finish_plan 6 3
for pod in {0..5}; do check "cache-$pod has the new setting" replies "$pod" 209715200 CONFIG GET maxmemory; done

kubectl label nodes node{2,3,4} pool=kept
propose 's/^      containers:/      nodeSelector: {pool: kept}\n&/'
begin_fault "one worker less"
finish_plan 6 3
for pod in {0..5}; do check "cache-$pod is not on node1" [ "$(worker_of "$pod")" != node1 ]; done
