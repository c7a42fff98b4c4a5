# shellcheck shell=bash
# Creates and inspects the Redis Cluster of a case: a StatefulSet in namespace "shop". Pods are named by ordinal.
: "${password:?}"

# A case may change these before it creates the pods, and may set an empty password.
statefulset=cache
selector='app=cache,!job-name'
# For servers with TLS: a folder with tls.crt and tls.key.
certificates=

# The context's own namespace stays "default", so a command of Rehearse's that omits the namespace fails.
kube() { kubectl --namespace shop "$@"; }

# add_workers NAME[:ZONE]...
add_workers() {
    local worker name zone
    for worker; do
        IFS=: read -r name zone <<<"$worker"
        worker on "$name" "$zone"
    done
    for worker; do wait_until "${worker%:*} is ready" accepts_pods "${worker%:*}"; done
}

accepts_pods() {
    kubectl get node "$1" -o json |
        jq -e '.spec.taints == null and any(.status.conditions[]; .type == "Ready" and .status == "True")'
}

# Creates the namespace, the Secret, and volumes that every worker can mount.
prepare_namespace() {
    kubectl create namespace shop
    kube create secret generic cache --from-file=password=<(printf %s "$password")
    jq -n '{apiVersion: "storage.k8s.io/v1", kind: "StorageClass", provisioner: "kubernetes.io/no-provisioner",
            metadata: {name: "shared", annotations: {"storageclass.kubernetes.io/is-default-class": "true"}}},
        (range(10) | {apiVersion: "v1", kind: "PersistentVolume", metadata: {name: "volume-\(.)"},
            spec: {storageClassName: "shared", capacity: {storage: "1Gi"}, accessModes: ["ReadWriteOnce"],
                nfs: {server: "10.96.0.1", path: "/volume-\(.)"}}})' | kubectl create -f -
}

# start_pods "WORKER..." COMMAND...: runs a command that creates the pods, and puts pod N on the Nth worker.
start_pods() {
    local worker pod=0 workers=$1
    shift
    prepare_namespace
    kubectl cordon --selector kubernetes.io/hostname
    "$@"
    for worker in $workers; do
        wait_until "$statefulset-$pod exists" kube get pod "$statefulset-$pod"
        jq -n --arg pod "$statefulset-$pod" --arg worker "$worker" \
            '{apiVersion: "v1", kind: "Binding", metadata: {name: $pod}, target: {kind: "Node", name: $worker}}' |
            kube create -f -
        pod=$((pod + 1))
    done
    kubectl uncordon --selector kubernetes.io/hostname
    while ((pod--)); do wait_until "$statefulset-$pod answers" replies "$pod" PONG PING; done
}

# form_cluster COUNT: pods 0 to 2 become masters. Pod 3 follows pod 0, pod 4 follows pod 1, and so on.
form_cluster() {
    local pod
    for ((pod = 0; pod < $1; pod++)); do redis "$pod" CLUSTER SET-CONFIG-EPOCH $((pod + 1)); done
    redis 0 CLUSTER ADDSLOTSRANGE 0 5460
    redis 1 CLUSTER ADDSLOTSRANGE 5461 10922
    redis 2 CLUSTER ADDSLOTSRANGE 10923 16383
    for ((pod = 1; pod < $1; pod++)); do redis 0 CLUSTER MEET "$(address_of "$pod")" 6379 "${bus_port:-16379}"; done
    for ((pod = 3; pod < $1; pod++)); do
        wait_until "$statefulset-$pod is a replica" redis "$pod" CLUSTER REPLICATE "$(redis $((pod % 3)) CLUSTER MYID)"
    done
    wait_until "the cluster is healthy" is_healthy "$1"
    start_writer
}

# deploy WORKER...: applies the folder "manifests" with pod N on the Nth worker, and forms the cluster.
deploy() {
    sed -i "s/^  replicas: .*/  replicas: $#/" manifests/statefulset.yaml
    start_pods "$*" kubectl apply -f manifests
    form_cluster $#
} >>setup.log

# fill COUNT: writes that many keys of 100 bytes, to the first three pods.
fill() {
    local pod tags=(b c a)
    for pod in 0 1 2; do
        redis "$pod" EVAL "for i = 1, $(($1 / 3)) do redis.call('SET', KEYS[1] .. i, string.rep('x', 100)) end" \
            1 "{${tags[pod]}}"
    done
    wait_until "the replicas have the keys" is_healthy 6
} >>setup.log

count_keys() {
    local pod
    for pod in $(list_masters | cut -d' ' -f1); do redis "$pod" DBSIZE; done | awk '{ sum += $1 } END { print sum }'
}

# Logs the name and UID of each pod from now on. Events can't be counted instead, because Kubernetes drops repeated ones.
track_pods() {
    kube get pods --selector "$selector" --watch -o 'jsonpath={.metadata.name} {.metadata.uid}{"\n"}' >pods.log &
    wait_until "the pods are tracked" test -s pods.log
}

# count_replacements [POD]: since track_pods, of one pod or of all.
count_replacements() {
    awk -v pod="${1:+$statefulset-$1}" '(pod == "" || $1 == pod) && !uids[$2]++ && names[$1]++ { count++ }
        END { print count + 0 }' pods.log
}

# configure DIRECTIVE VALUE: sets a directive in the manifests.
configure() {
    sed -i "/^    $1 /d" manifests/config.yaml
    echo "    $1 $2" >>manifests/config.yaml
}

# Makes the servers in the manifests accept only TLS, with a client certificate.
use_tls() {
    certificates=/run/lab/tls
    mkdir $certificates
    openssl ecparam -name prime256v1 -genkey -noout -out $certificates/tls.key
    openssl req -x509 -key $certificates/tls.key -subj /CN=cache -addext subjectAltName=DNS:cache -days 2 -out $certificates/tls.crt
    configure port 0
    configure tls-port 6379
    configure tls-cluster yes
    configure tls-replication yes
    configure tls-cert-file /tls/tls.crt
    configure tls-key-file /tls/tls.key
    configure tls-ca-cert-file /tls/tls.crt
    sed -i -e '/^          volumeMounts:/a\            - {name: tls, mountPath: /tls}' \
        -e '/^      volumes:/a\        - {name: tls, secret: {secretName: cache-tls}}' manifests/statefulset.yaml
}

create_objects_with_tls() {
    kube create secret tls cache-tls --cert "$certificates/tls.crt" --key "$certificates/tls.key"
    kubectl apply -f manifests
}

# request_share_of_worker PERCENT: sets the pods' CPU request in the manifests. Workers have the machine's CPUs.
request_share_of_worker() {
    local cpus request
    cpus=$(kubectl get node node1 -o 'jsonpath={.status.allocatable.cpu}')
    request=$((cpus * $1 * 10))m
    sed -i "/^          ports:/i\\          resources: {requests: {cpu: $request}}" manifests/statefulset.yaml
}

address_of() { kube get pod "$statefulset-$1" -o 'jsonpath={.status.podIP}'; }
worker_of() { kube get pod "$statefulset-$1" -o 'jsonpath={.spec.nodeName}'; }

# redis POD COMMAND...: fails if the server answers with an error.
redis() { redis_at "$(address_of "$1")" "${@:2}"; }
redis_at() (
    [ -z "$password" ] || export REDISCLI_AUTH=$password
    tls=(--tls --cacert "$certificates/tls.crt" --cert "$certificates/tls.crt" --key "$certificates/tls.key")
    timeout "${reply_seconds:-5}" redis-cli ${certificates:+"${tls[@]}"} -e -h "$@" | tr -d '\r'
)

# replies POD PATTERN COMMAND...
replies() { [[ $(redis "$1" "${@:3}") =~ $2 ]]; }
is_master() { replies "$1" ^master ROLE; }

# Prints "POD WORKER ADDRESS" for each pod that has an address and is not being deleted.
list_pods() {
    kube get pods --selector "$selector" -o json | jq -r '.items[]
        | select(.status.podIP and .metadata.deletionTimestamp == null)
        | "\(.metadata.name | split("-") | last) \(.spec.nodeName) \(.status.podIP)"'
}

# Prints "POD WORKER" for each master.
list_masters() {
    local pod worker address
    list_pods | while read -r pod worker address; do
        if [[ $(redis_at "$address" ROLE) == master* ]]; then echo "$pod $worker"; fi
    done
}
first_master() { list_masters | awk 'NR == 1 { print $1 }'; }
first_replica() { list_masters | awk '{ master[$1] } END { for (pod = 0; pod in master; pod++); print pod }'; }
pods_are_apart() { [ -z "$(list_pods | cut -d' ' -f2 | sort | uniq -d)" ]; }
masters_are_spread() { [ "$(list_masters | cut -d' ' -f2 | sort -u | wc -l)" = 3 ]; }

# Prints each server's node ID, and that of its master.
list_roles() { redis 0 CLUSTER NODES | cut -d' ' -f1,4 | sort; }

# Prints "WORKER SHARD" for each worker that has several servers of one shard.
list_shared_workers() {
    local worker address
    list_pods | while read -r _ worker address; do
        echo "$worker $(redis_at "$address" CLUSTER MYSHARDID)"
    done | sort | uniq -d
}
replicas_are_elsewhere() { [ -z "$(list_shared_workers)" ]; }
whole_shards_on() { list_shared_workers | awk -v worker="$1" '$1 == worker { count++ } END { print count + 0 }'; }

# is_healthy COUNT: each of the first COUNT servers knows the others and their roles, and all replicas are in sync.
is_healthy() {
    local address
    list_pods | head -n "$1" | while read -r _ _ address; do
        redis_at "$address" <<<$'CLUSTER INFO\nINFO replication\nCLUSTER NODES'
    done | awk -v count="$1" -v shards="${shards:-3}" '
        /^cluster_state:ok/ { ok++ }
        /^master_link_status:up/ { synced++ }
        $8 == "connected" && $3 !~ /fail|handshake|noaddr/ { links++; if ($3 ~ /slave/) replicas++ }
        $8 == "disconnected" { broken++ }
        END {
            agreed = links == count * count && replicas == count * synced && !broken
            exit !(agreed && ok == count && synced == count - shards)
        }'
}

# Replaces the manifests with those of the reference deployment.
use_reference() {
    statefulset=redis-app selector='app=redis,!job-name' password=
    rm manifests/*
    cp "${tests:?}"/../../../models/two-nodes-six-pods/kubernetes/redis*.yaml manifests
    # The lab has a default StorageClass, which the reference's volumes don't belong to.
    sed -i -e 's/image: redis$/image: redis:8.8.0/' -e '/^        accessModes:/a\        storageClassName: ""' manifests/redis.yaml
}
