#!/bin/bash
# Usage: lab.sh TOOLS LOGS COMMAND...
# Starts a Kubernetes control plane, runs COMMAND beside it, and removes everything when COMMAND ends.
#
# The lab has its own network, mount and PID namespaces, no route to the outside and an empty environment, so COMMAND
# can't reach any other cluster. When the lab's first process ends, the kernel removes all of it except the cgroups.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
# shellcheck source=Tests/System/Kubernetes/lab/cgroups.sh
. "$here/cgroups.sh"
tools=$1 logs=$2
shift 2

# shellcheck disable=SC2317,SC2329 # The trap calls it.
clean_up() {
    trap '' INT TERM HUP
    if [ -n "${lab:-}" ]; then kill -KILL "$lab" 2>/dev/null || true; fi
    wait 2>/dev/null
    remove_cgroup "rehearse-lab-$$"
}
trap clean_up EXIT
trap 'exit 130' INT TERM HUP

mkdir -p "$logs"
(
    enter_cgroup "rehearse-lab-$$"
    # Timings must hold on a busy machine too.
    echo 65536 >"$(cgroup_of cpu)/cpu.shares"
    # With one thread and fewer garbage collections, kubectl and the other Go programs need less CPU time.
    exec unshare --net --mount --pid --fork --kill-child --mount-proc env -i GOMAXPROCS=1 GOGC=400 \
        PATH="/run/lab/bin:$tools/conda/bin:$tools/containerd/usr/bin:/usr/sbin:/usr/bin:/sbin:/bin" \
        HOME=/run/lab KUBECONFIG=/run/lab/kubeconfig LANG=C.UTF-8 LAB_TOOLS="$tools" LAB_LOGS="$logs" \
        "$here/control-plane.sh" "$@"
) &
lab=$!
status=0
wait "$lab" || status=$?
lab=
exit "$status"
