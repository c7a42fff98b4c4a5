# shellcheck shell=bash
# A dump of pods that keep nodes.conf in an emptyDir. The advice: a claim for each pod.
sed -i '/^  volumeClaimTemplates:/,$d' manifests/statefulset.yaml
echo '        - {name: data, emptyDir: {}}' >>manifests/statefulset.yaml
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
ask kubectl rehearse -n shop --goal delete-master --patch fix
apply_patch 6
check "each pod has a claim" [ "$(kube get persistentvolumeclaims --no-headers | grep -c Bound)" = 6 ]

identities() { redis 0 CLUSTER NODES | cut -d' ' -f1 | sort; }
before=$(identities)
delete_master "$(promised delete-master)"
check "the deleted server has kept its node ID" [ "$(identities)" = "$before" ]
