# shellcheck shell=bash
# New values enlarge the volumes of a Helm release, and no pod restarts. Then what-if raises the memory.
# The command that capacity prints enlarges them again.
echo "existingSecret: cache" | tee old.yaml >values.yaml
echo "volumeSize: 2Gi" >>values.yaml
add_workers node1 node2 node3
start_pods "node1 node2 node3 node2 node3 node1" helm install cache ./chart -n shop -f old.yaml >>setup.log
form_cluster 6 >>setup.log
allow_expansion
contents fill
contents save contents.json
track_pods
save_dump
ask rehearse diff --chart ./chart old.yaml values.yaml --on state.yaml --on nodes.txt --runs 1 --patch fix
begin_fault "the plan"
kill_apply_after 'apply the changed objects' 2
finish_stage "2Gi"
wait_until "the claims have grown" claims_have '.status.capacity.storage == "2Gi"'
expect_no_restart helm upgrade cache ./chart -n shop -f values.yaml
check "no pod was replaced" [ "$(count_replacements)" = 0 ]

rm -r fix
save_dump
ask rehearse what-if --chart ./chart -f values.yaml state.yaml nodes.txt memory=300Mi kill-master --runs 2 --patch fix
kill_apply_after 'hand over' 0
finish_stage "what-if memory=300Mi"
check "the release has all values" release_has '.resources.limits.memory == "300Mi" and .volumeSize == "2Gi"'

# The plan of capacity leaves a chart's claims to the operator, and prints the command for them.
rm -r fix
save_dump
ask rehearse capacity --chart ./chart -f values.yaml --release cache -n shop state.yaml nodes.txt \
    --set demand.keys=20M --runs 2 --patch fix
expansion=$(grep -m 1 '^ *kubectl patch .* pvc ' fix/README.md)
check "the printed command expands the claims" sh -c "$expansion"
wait_until "the claims have grown again" claims_have '.status.capacity.storage != "2Gi"'
check "the command can be repeated" sh -c "$expansion"
