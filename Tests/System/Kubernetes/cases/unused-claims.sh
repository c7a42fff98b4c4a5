# shellcheck shell=bash
# Each pod has a claim that no container mounts. The advice: mount it, and add no other.
# The lab's image has no /data, so the container runtime creates it as the working directory.
sed -i 's/^  *- {name: data, mountPath: \/data}/          workingDir: \/data/' manifests/statefulset.yaml
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
# The claims are on NFS, whose stalls then matter, so the steps have to be asked for.
ask kubectl rehearse -n shop --goal delete-master --with claims,hook --patch fix
apply_patch 6
check "each pod has one claim" [ "$(kube get persistentvolumeclaims --no-headers | wc -l)" = 6 ]

identities() { redis 0 CLUSTER NODES | cut -d' ' -f1 | sort; }
before=$(identities)
delete_master "$(promised delete-master)"
check "the deleted server has kept its node ID" [ "$(identities)" = "$before" ]
