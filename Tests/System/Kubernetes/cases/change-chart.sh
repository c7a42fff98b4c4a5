# shellcheck shell=bash
# New values add a shard to a Helm release. A plain helm upgrade restarts nothing after the plan.
echo "existingSecret: cache" | tee old.yaml >values.yaml
echo "replicaCount: 8" >>values.yaml
add_workers node{1..4}
start_pods "node1 node2 node3 node4 node1 node2" helm install cache ./chart -n shop -f old.yaml >>setup.log
form_cluster 6 >>setup.log
fill_all_slots 60000
track_pods
save_dump
ask rehearse diff --chart ./chart --release cache --namespace shop old.yaml values.yaml \
    --on state.yaml --on nodes.txt --set demand.keys=60000 --runs 1 --patch fix
begin_fault "the plan"
run_plan 8 4
check "the release has the new values" release_has '.replicaCount == 8 and .existingSecret == "cache"'
expect_no_restart helm upgrade cache ./chart -n shop -f values.yaml
