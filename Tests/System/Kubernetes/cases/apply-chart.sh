# shellcheck shell=bash
# A chart that states partition 0, as Bitnami's do, so that an upgrade would start a rollout by itself.
# rehearse apply is killed, finishes, and is undone. A plain helm upgrade restarts nothing after either.
sed -i '/^  replicas:/a\
  updateStrategy:\
    type: RollingUpdate\
    rollingUpdate:\
      partition: 0' chart/templates/statefulset.yaml
echo "existingSecret: cache" >values.yaml
add_workers node1 node2 node3
start_pods "node1 node2 node3 node2 node3 node1" helm install cache ./chart -n shop -f values.yaml >>setup.log
form_cluster 6 >>setup.log
start_dns
remember_start
save_state
# The chart has no key for a probe, and a plain upgrade would remove one that a post-renderer adds.
ask rehearse --chart ./chart -f values.yaml --release cache --namespace shop state.yaml nodes.txt \
    --skip probe --skip add-replica --skip new-workers --runs 8 --patch fix

begin_fault "apply with 4 kills"
interrupt_apply KILL KILL KILL KILL
complete_apply
check "the release has the hook, and still has the user's values" \
    release_has '.lifecycleHooks.preStop and .existingSecret == "cache"'
expect_no_restart helm upgrade cache ./chart -n shop -f values.yaml -f fix/values.yaml

undo_apply
check "the release has only the user's values" release_has '. == {existingSecret: "cache"}'
expect_no_restart helm upgrade cache ./chart -n shop -f values.yaml
