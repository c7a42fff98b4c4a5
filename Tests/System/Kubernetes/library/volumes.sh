# shellcheck shell=bash
# Storage for the plans that change volumes. The lab has no CSI driver.

# add_local_volumes WORKER...: two volumes of the class "local" on each.
add_local_volumes() {
    local worker name
    jq -n '{apiVersion: "storage.k8s.io/v1", kind: "StorageClass", metadata: {name: "local"},
        provisioner: "kubernetes.io/no-provisioner", volumeBindingMode: "WaitForFirstConsumer"}' | kubectl create -f -
    for worker; do
        for name in "$worker-a" "$worker-b"; do
            mkdir -p "/run/lab/local/$name"
            jq -n --arg worker "$worker" --arg name "$name" '{apiVersion: "v1", kind: "PersistentVolume",
                metadata: {name: $name}, spec: {storageClassName: "local", capacity: {storage: "1Gi"},
                    accessModes: ["ReadWriteOnce"], local: {path: "/run/lab/local/\($name)"},
                    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
                        {key: "kubernetes.io/hostname", operator: "In", values: [$worker]}]}]}}}}' | kubectl create -f -
        done
    done
}

# Makes the default class expandable, and stands in for a driver's resizer: it only reports the new sizes.
allow_expansion() {
    local claim volume size
    kubectl get storageclass shared -o json | jq '.provisioner = "example.com/nfs" | .allowVolumeExpansion = true' |
        kubectl replace --force -f -
    while sleep 5; do
        kube get pvc -o json | jq -r '.items[] | select(.spec.resources.requests.storage != .status.capacity.storage)
            | "\(.metadata.name) \(.spec.volumeName) \(.spec.resources.requests.storage)"' |
            while read -r claim volume size; do
                kubectl patch pv "$volume" -p "{\"spec\": {\"capacity\": {\"storage\": \"$size\"}}}"
                kube patch pvc "$claim" --subresource status -p "{\"status\": {\"capacity\": {\"storage\": \"$size\"}}}"
            done
    done >resizer.log 2>&1 &
}

# claims_have FILTER: it holds for each claim.
claims_have() { kube get pvc -o json | jq -e ".items | length == 6 and all($1)"; }

# kill_apply_after TEXT SECONDS: starts the program, and kills it that long after it has printed the text.
kill_apply_after() {
    start_apply "${apply_options[@]:?}"
    attend_until has_printed "$1"
    sleep "$2"
    send_signal KILL
}
