# shellcheck shell=bash
# The manifests of valkey-three-zones, with a whole shard in one zone. rehearse apply is killed, finishes, and is undone.
# shellcheck disable=SC2034 # The library reads them.
statefulset=carts selector='app=carts,!job-name' password=
rm manifests/*
cp "${tests:?}"/../../../models/valkey-three-zones/kubernetes/{storage,valkey}.yaml manifests
# The official image is built without protected mode, unlike the lab's.
sed -i -e 's|valkey/valkey:.*|valkey/valkey:9.0.3|' -e '/^    dir /a\    protected-mode no' manifests/valkey.yaml
add_workers worker-a{1,2}:eu-west-1a worker-b{1,2}:eu-west-1b worker-c{1,2}:eu-west-1c

# In place of EBS, each pod gets a folder that can be mounted only in its zone.
workers=(worker-{a1,b1,c1,a2,c2,b2})
for pod in {0..5}; do
    worker load "${workers[pod]}" "$LAB_TOOLS/valkey/image.tar"
    jq -n --arg name "data-carts-$pod" --arg zone "eu-west-1${workers[pod]:7:1}" '{
        apiVersion: "v1", kind: "PersistentVolume", metadata: {name: $name},
        spec: {storageClassName: "gp3", capacity: {storage: "20Gi"}, accessModes: ["ReadWriteOnce"],
            claimRef: {namespace: "shop", name: $name},
            hostPath: {path: "/run/lab/volumes/\($name)", type: "DirectoryOrCreate"},
            nodeAffinity: {required: {nodeSelectorTerms: [
                {matchExpressions: [{key: "topology.kubernetes.io/zone", operator: "In", values: [$zone]}]}]}}}}' |
        kubectl create -f -
done
start_pods "${workers[*]}" kubectl apply -f manifests >>setup.log
form_cluster 6 >>setup.log
check "the servers are Valkey" replies 0 valkey_version:9 INFO server
start_dns
fill 30000
remember_start
save_state
ask rehearse manifests state.yaml nodes.txt --set demand.keys=30k --runs 8 --patch fix

begin_fault "apply with 4 kills"
interrupt_apply KILL KILL KILL KILL
complete_apply
check "zone a has two shards" [ "$(redis 0 CLUSTER MYSHARDID)" != "$(redis 3 CLUSTER MYSHARDID)" ]
undo_apply
