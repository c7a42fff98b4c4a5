# shellcheck shell=bash
# Manifests alone, with a preStop hook of the user's. The advice: a failover hook, and a readiness probe.
sed -i '/^          ports:/i\
          lifecycle:\
            preStop:\
              exec:\
                command: [sh, -c, "echo stopped >>/data/own-hook"]  # Keep this comment.' manifests/statefulset.yaml
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
kubectl get nodes -o yaml >workers.yaml
ask rehearse overview manifests workers.yaml \
    --goal rolling-restart,drain,upgrade-workers --with probe --skip new-workers --patch fix
check "the patch keeps comments" grep -rq "Keep this comment" fix
apply_patch 6
check "the pods have the readiness probe" statefulset_has '.spec.template.spec.containers[0].readinessProbe.exec'

rm /run/lab/volumes/*/own-hook
restart_pods "$(promised rolling-restart)"
check "the user's hook ran once in each pod" [ "$(cat /run/lab/volumes/*/own-hook | wc -l)" = 6 ]
check "no hook failed" [ -z "$(kube get events --field-selector reason=FailedPreStopHook -o name)" ]
