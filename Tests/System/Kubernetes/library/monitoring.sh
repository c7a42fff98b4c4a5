# shellcheck shell=bash
# Runs `rehearse watch` from the shipped manifests, with cluster DNS and a Prometheus that has the shipped alert rules.
: "${tests:?}" "${password:?}"
shipped=$tests/../../../packaging/watch

# start_dns [SECONDS]: serves the names of Services at the kubelets' DNS address, to the pods and to the lab itself.
# Answers are cached for that long. kubeadm configures 30 s.
start_dns() {
    cat >/run/lab/Corefile <<END
cluster.local {
    bind 10.96.0.1
    kubernetes cluster.local {
        kubeconfig $KUBECONFIG lab
        ${1:+ttl $1}
    }
    ${1:+cache $1}
}
END
    coredns -conf /run/lab/Corefile >"$LAB_LOGS/coredns.log" 2>&1 &
    printf 'nameserver 10.96.0.1\nsearch cluster.local\noptions ndots:5\n' >/run/lab/resolv.conf
    mount --bind /run/lab/resolv.conf /etc/resolv.conf
    wait_until "DNS answers" getent hosts kubernetes.default.svc
}

# prepare_watch WORKER: gives a worker the image and a volume, which keeps the pod there.
# The image stands in for that of packaging/watch/Containerfile: it has the same kubectl, but no gnuplot.
prepare_watch() (
    tools=$LAB_TOOLS
    # shellcheck source=Tests/System/Kubernetes/lab/images.sh
    . "$tests/lab/images.sh"
    copy_programs /run/lab/watch /usr/bin/{sh,env,nice} "$tools/kubernetes-client/usr/bin/kubectl" /run/lab/bin/rehearse
    pack_image /run/lab/watch rehearse:watch '["rehearse"]' Entrypoint
    worker load "$1" /run/lab/watch.tar
    rm /run/lab/watch.tar
    mkdir /run/lab/volumes/recordings
    jq -n --arg worker "$1" '{apiVersion: "v1", kind: "PersistentVolume", metadata: {name: "recordings"},
        spec: {storageClassName: "shared", capacity: {storage: "2Gi"}, accessModes: ["ReadWriteOnce"],
            local: {path: "/run/lab/volumes/recordings"}, nodeAffinity: {required: {nodeSelectorTerms: [
                {matchExpressions: [{key: "kubernetes.io/hostname", operator: "In", values: [$worker]}]}]}}}}' |
        kubectl create -f -
)

# The command of docs/watch.md.
apply_watch() {
    sed -E -e 's/(namespace[:=] ?)redis/\1shop/' -e 's/app=redis/app=cache/' -e 's/redis:6379/cache:6379/' \
        -e 's/# (- --password-file)/\1/' "$shipped/kubernetes.yaml" | kubectl apply -f -
}

start_prometheus() {
    cat >/run/lab/prometheus.yaml <<END
global: {scrape_interval: 2s, evaluation_interval: 2s}
rule_files: [$shipped/alerts.yaml]
scrape_configs:
- job_name: cache
  honor_labels: true
  static_configs: [{targets: ["rehearse.shop.svc:9720"]}]
END
    "$LAB_TOOLS/prometheus/usr/bin/prometheus" --config.file /run/lab/prometheus.yaml \
        --storage.tsdb.path /run/lab/prometheus --web.listen-address 127.0.0.1:9090 >"$LAB_LOGS/prometheus.log" 2>&1 &
}

# has_series QUERY: Prometheus returns at least one series.
has_series() {
    curl --silent --fail http://127.0.0.1:9090/api/v1/query --data-urlencode "query=$1" | jq -e '.data.result != []'
}

# watch_is_ready True|False
watch_is_ready() {
    [ "$(kube get pod rehearse-0 -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')" = "$1" ]
}

# watch_says PATH PATTERN
watch_says() { [[ $(curl --silent --max-time 5 "http://rehearse.shop.svc:9720$1") =~ $2 ]]; }

may_watch() { kube auth can-i --quiet --as system:serviceaccount:shop:rehearse "$@"; }
