# shellcheck shell=bash
# A chart with a password file. The hook goes into its values, and a readiness probe into a post-renderer.
echo "existingSecret: cache" >values.yaml
add_workers node1 node2 node3
start_pods "node1 node2 node3 node2 node3 node1" helm install cache ./chart -n shop -f values.yaml
form_cluster 6
ask rehearse overview --chart ./chart -f values.yaml --release cache --namespace shop \
    --goal rolling-restart,drain,upgrade-workers --with probe --skip anti-affinity --patch fix
apply_patch 6

check "the release has the hook, and still has the user's values" \
    release_has '.lifecycleHooks.preStop and .existingSecret == "cache"'
check "the pods have the readiness probe" statefulset_has '.spec.template.spec.containers[0].readinessProbe.exec'
restart_pods "$(promised rolling-restart)"
