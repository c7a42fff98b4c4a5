# shellcheck shell=bash
# With two local volumes on each worker, the user's PodDisruptionBudget blocks every drain. The plan raises it.
add_workers node1 node2 node3
{
    prepare_namespace
    add_local_volumes node1 node2 node3
    sed -i '/accessModes:/i\        storageClassName: local' manifests/statefulset.yaml
    kubectl apply -f manifests
    kube create poddisruptionbudget mine --selector app=cache --min-available 5
    for pod in {0..5}; do wait_until "cache-$pod answers" replies "$pod" PONG PING; done
    form_cluster 6
} >>setup.log
ask kubectl rehearse -n shop --goal drain,lose-worker --runs 8 --patch fix
check "drains hang today" answer '.clusters[0].events | any(.id == "drain" and .ends == "never")'
apply_patch 6
check "the budget allows two pods" [ "$(kube get pdb mine -o 'jsonpath={.spec.maxUnavailable}')" = 2 ]
# A replica that has just taken over can't do so again within four node timeouts.
sleep 20
drain node1 "$(promised drain)"
