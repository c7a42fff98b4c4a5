# shellcheck shell=bash
# A PodDisruptionBudget allows no eviction. The overview's plan raises it, so that a drain finishes.
cat >manifests/budget.yaml <<'END'
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: cache, namespace: shop}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: cache}}}
END
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
check "the PDB blocks a drain" not kubectl drain node1 --delete-emptydir-data --timeout 10s
kubectl uncordon node1
ask kubectl rehearse -n shop --goal drain --skip new-workers --patch fix
check "the plan raises the PDB" answer 'any(.clusters[0].fixes[]; .key == "pdb")'
apply_patch 6
drain node1 "$(promised drain)"
wait_until "all servers run without node1" is_healthy 6
