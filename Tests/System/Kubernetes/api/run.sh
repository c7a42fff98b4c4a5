#!/bin/sh
# Usage: run.sh REHEARSE [CASE...]
# Tests rehearse apply with a real API server, kubectl, Helm and servers, all on loopback. See docs/contributing.md.
# With SCRIPT=rendering.py, it tests the verdicts for charts and kustomizations instead.
set -eu
here=$(dirname "$(readlink -f "$0")")
build=$(readlink -m "$here/../../../../.build/api-test")

command -v micromamba >/dev/null || {
    echo "api-test: it needs micromamba, to download Kubernetes, Helm, Redis and Valkey" >&2
    exit 69
}

# provide NAME PACKAGE...
provide() {
    prefix=$build/tools/$1
    shift
    [ "$(cat "$prefix/packages" 2>/dev/null)" != "$prefix $*" ] || return 0
    rm -rf "$prefix"
    micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge "$@"
    echo "$prefix $*" >"$prefix/packages"
}
provide kubernetes kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd
provide helm3 kubernetes-helm=3
provide helm4 kubernetes-helm=4.2
provide redis redis-server=7.2.11
provide valkey valkey-server=9.0.3

PYTHONPATH=$here/../library exec python3 -B "$here/${SCRIPT:-main.py}" "$build" "$@"
