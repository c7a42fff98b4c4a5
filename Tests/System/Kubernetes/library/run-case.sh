#!/bin/bash
# Usage, inside the lab: run-case.sh NAME FOLDER REHEARSE
# Runs one case in FOLDER, which gets its own copies of the manifests and the chart.
set -Eeuo pipefail
shopt -s inherit_errexit
[ "${KUBECONFIG:-}" = /run/lab/kubeconfig ] || { echo "run-case.sh only runs inside lab.sh" >&2; exit 1; }
tests=$(dirname "$(dirname "$(readlink -f "$0")")")
# The space, the quote and the dollar sign find commands that don't quote the password.
password="it's \$ $(openssl rand -hex 8)"

# shellcheck source=Tests/System/Kubernetes/library/checks.sh
. "$tests/library/checks.sh"
# shellcheck source=Tests/System/Kubernetes/library/cluster.sh
. "$tests/library/cluster.sh"
# shellcheck source=Tests/System/Kubernetes/library/advice.sh
. "$tests/library/advice.sh"
# shellcheck source=Tests/System/Kubernetes/library/apply.sh
. "$tests/library/apply.sh"
# shellcheck source=Tests/System/Kubernetes/library/changes.sh
. "$tests/library/changes.sh"
# shellcheck source=Tests/System/Kubernetes/library/life.sh
. "$tests/library/life.sh"
# shellcheck source=Tests/System/Kubernetes/library/drill.sh
. "$tests/library/drill.sh"
# shellcheck source=Tests/System/Kubernetes/library/volumes.sh
. "$tests/library/volumes.sh"
# shellcheck source=Tests/System/Kubernetes/library/faults.sh
. "$tests/library/faults.sh"
# shellcheck source=Tests/System/Kubernetes/library/monitoring.sh
. "$tests/library/monitoring.sh"
# shellcheck source=Tests/System/Kubernetes/library/clients.sh
. "$tests/library/clients.sh"

cd "$2"
cp -r "$tests/manifests" "$tests/chart" .
ln -s "$LAB_TOOLS/../helm3/bin" /run/lab/helm3
ln -s "$3" /run/lab/bin/rehearse
ln -s "$tests/../../../packaging/kubectl-rehearse" /run/lab/bin/

save_final_state() {
    local pod address
    kube get pods,statefulsets,events -o wide
    list_pods | while read -r pod _ address; do
        echo "--- $statefulset-$pod"
        redis_at "$address" CLUSTER NODES || true
        kube logs --request-timeout 3s --tail 40 "$statefulset-$pod" || true
    done
}

on_exit() {
    [ "$1" != 0 ] || return 0
    trap - ERR
    grep -q ^FAILED summary || cat last-error >>summary || true
    save_final_state >final-state.log 2>&1
}
trap 'echo "FAILED: ${BASH_SOURCE[0]##*/}:$LINENO: $BASH_COMMAND" >last-error' ERR
trap 'on_exit $?' EXIT

# shellcheck source=/dev/null
. "$tests/cases/$1.sh"
[ -z "$password" ] || check "the password is in no file" not grep -rqF "${password##* }" .
