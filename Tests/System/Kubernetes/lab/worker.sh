#!/bin/bash
# Usage, inside the lab: worker on NAME [ZONE] | worker off NAME | worker load NAME IMAGE.tar
# A worker is containerd and a kubelet in namespaces of their own. "off" is a loss of power, and is final.
set -euo pipefail
[ -f /run/lab/tokens.csv ] || { echo "worker.sh only runs inside lab.sh" >&2; exit 1; }
self=$(readlink -f "$0")
# shellcheck source=Tests/System/Kubernetes/lab/cgroups.sh
. "$(dirname "$self")/cgroups.sh"
name=$2 zone=${3:-}
state=/run/lab/workers/$name

# Worker number N has the address 10.99.N.2, and its pods are in 10.244.N.0/24.
connect() {
    ip netns add "$name"
    ip link add "$name" type veth peer name eth0 netns "$name"
    ip address add "10.99.$number.1/24" dev "$name"
    ip link set "$name" up
    ip route add "10.244.$number.0/24" via "10.99.$number.2"
    ip -netns "$name" -batch - <<END
link set lo up
link set eth0 up
address add 10.99.$number.2/24 dev eth0
route add default via 10.99.$number.1
END
}

configure() {
    mkdir "$state/cni"
    cat >"$state/cni/pods.conflist" <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [
  {"type": "bridge", "isDefaultGateway": true, "ipam": {"type": "host-local", "subnet": "10.244.$number.0/24"}}]}
END
    cat >"$state/containerd.toml" <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "docker.io/lab/pause:1"
  disable_apparmor = true
  disable_hugetlb_controller = true
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "$LAB_TOOLS/conda/lib/cni"
    conf_dir = "$state/cni"
END
    cat >"$state/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [10.96.0.1]
clusterDomain: cluster.local
resolvConf: ""
failSwapOn: false
makeIPTablesUtilChains: false
oomScoreAdj: 0
volumePluginDir: /var/lib/flex
evictionHard: {memory.available: 50Mi}
END
    # There is no NFS server. The kubelet gets a folder that all workers share instead.
    cat >"$state/mount" <<'END'
#!/bin/bash
[ "$1 $2" = "-t nfs" ] || exec /usr/bin/mount "$@"
source=${*: -2:1} target=${*: -1}
folder=/run/lab/volumes/${source##*/}
[ ! -f /run/lab/mount-delay ] || sleep "$(cat /run/lab/mount-delay)"
mkdir -p "$folder" && exec /usr/bin/mount --bind "$folder" "$target"
END
    chmod +x "$state/mount"
}

power_on() {
    mkdir -p /run/lab/workers
    mkdir "$state"
    number=$(find /run/lab/workers -mindepth 1 -maxdepth 1 | wc -l)
    echo "$number" >"$state/number"
    connect
    configure
    (
        enter_cgroup "$name"
        # A server that waits for a CPU causes downtime, so it comes before kubectl, the kubelet and containerd.
        # A container has a cgroup of its own, so the niceness that it inherits does not slow it down.
        echo 8192 >"$(cgroup_of cpu)/cpu.shares"
        exec nice -n 10 nsenter --net="/run/netns/$name" \
            unshare --mount --pid --uts --ipc --cgroup --fork --kill-child --mount-proc "$self" boot "$name" "$zone"
    ) </dev/null >"$LAB_LOGS/$name.log" 2>&1 &
    echo $! >"$state/pid"
}

# The link is removed first, so that the other servers don't see the connections close.
power_off() {
    ip link set "$name" down
    kill -KILL "$(cat "$state/pid")"
}

mount_private_folders() {
    local controller options
    # A new /run, in which only the lab's folder is shared.
    mount -t tmpfs tmpfs /var/lib
    mkdir /var/lib/lab
    mount --bind /run/lab /var/lib/lab
    mount -t tmpfs tmpfs /run
    mkdir /run/lab
    mount --move /var/lib/lab /run/lab
    mount -t tmpfs tmpfs /var/log
    mount -t sysfs sysfs /sys
    mount -t tmpfs tmpfs /sys/fs/cgroup
    for controller in "${controllers[@]}"; do
        options=$(cut -d: -f2 /proc/self/cgroup | grep -w "$controller")
        mkdir "/sys/fs/cgroup/$controller"
        mount -t cgroup -o "${options/name=/none,name=}" cgroup "/sys/fs/cgroup/$controller"
    done
}

# The kubelet would change these host-wide settings unless they have these values, so it is given copies.
hide_kernel_settings() {
    local setting value
    while read -r setting value; do
        [ -e "/proc/sys/$setting" ] || continue
        echo "$value" >"$state/${setting##*/}"
        mount --bind "$state/${setting##*/}" "/proc/sys/$setting"
    done <<END
kernel/keys/root_maxbytes 25000000
kernel/keys/root_maxkeys 1000000
kernel/panic 10
kernel/panic_on_oops 1
vm/overcommit_memory 1
vm/panic_on_oom 0
END
}

boot() {
    [ $$ = 1 ] || exit 1
    hostname "$name"
    echo 1 >/proc/sys/net/ipv4/ip_forward
    mount_private_folders
    hide_kernel_settings
    mount --make-rshared /
    containerd --config "$state/containerd.toml" --log-level warn &
    # ctr waits for the socket to exist, but gives up if containerd does not listen on it yet.
    until ctr version >/dev/null 2>&1; do sleep 0.5; done
    for image in "$LAB_TOOLS"/images/*.tar; do ctr -n k8s.io images import "$image"; done
    PATH=$state:$PATH kubelet --config "$state/kubelet.yaml" --kubeconfig "$KUBECONFIG" \
        --node-ip "10.99.$(cat "$state/number").2" ${zone:+--node-labels "topology.kubernetes.io/zone=$zone"} &
    wait
}

case $1 in
on) power_on ;;
off) power_off ;;
load) nsenter --target "$(cat "$state/pid")" --mount ctr -n k8s.io images import "$3" ;;
boot) boot ;;
*) echo "usage: worker on NAME [ZONE] | worker off NAME | worker load NAME IMAGE.tar" >&2 && exit 64 ;;
esac
