#!/bin/bash
# Follows Rehearse's advice on a real Kubernetes, and checks the promised results. See docs/contributing.md.
#   REHEARSE  the program to test
#   CASES     the cases to run, by their names in the folder "cases" (default: all)
#   AGAIN     if set, also runs the cases that have passed with the same program and test files
#   JOBS      how many cases run at the same time (default: 4)
#   SEED      selects the moments at which rehearse apply is killed (default: 1)
#   VICTIM    the worker that the case "reference-green" powers off (default: node1)
#   RESULTS   the folder for the logs (default: .build/kubernetes/results)
#   CLIENT_*  options of the cases "clients" and "clients-failures": see clients/README.md
set -euo pipefail
tests=$(dirname "$(readlink -f "$0")")
repository=$(readlink -f "$tests/../../..")
build=$repository/.build/kubernetes
results=$(readlink -m "${RESULTS:-$build/results}")

refuse() {
    echo "kubernetes-test: $*" >&2
    exit 69
}

[ "$(id -u)" = 0 ] || refuse "it needs root, to create namespaces and cgroups for its own Kubernetes"
command -v micromamba >/dev/null || refuse "it needs micromamba, to download Kubernetes, Helm and Redis"
for program in apt-get curl dpkg ip jq nsenter openssl python3 unshare; do
    PATH=/usr/sbin:/usr/bin command -v $program >/dev/null ||
        refuse "it needs $program: use Debian, with the packages curl, iproute2, jq, openssl and python3"
done
[ -d /sys/fs/cgroup/memory ] || refuse "it needs cgroup v1: boot with systemd.unified_cgroup_hierarchy=0"
[ -x "${REHEARSE:-}" ] || refuse "REHEARSE must be the path of the program to test"
[[ ${JOBS:=4} =~ ^[1-9][0-9]*$ ]] || refuse "JOBS must be a positive number"
[[ ${SEED:=1} =~ ^[1-9][0-9]*$ ]] || refuse "SEED must be a positive number"
[[ ${CLIENT_TRIALS:=1} =~ ^[1-9][0-9]*$ ]] || refuse "CLIENT_TRIALS must be a positive number"

all=$(basename --suffix .sh "$tests"/cases/*.sh | xargs)
# The cases that take more than five minutes go first, so that none of them runs alone at the end.
longest='chart-upgrade drains design-drains reference-green green liveness life-redis change-settings life-valkey
    control-plane cache apply-reference apply-tls apply-valkey'
# The cases that measure a duration need the machine for themselves, and go last.
needs_machine() { [[ $1 == timed-* || $1 == clients* || $1 == meet ]]; }
in_order() {
    local name
    for name in $longest $all; do needs_machine "$name" || echo "$name"; done | awk '!seen[$0]++'
    for name in $all; do ! needs_machine "$name" || echo "$name"; done
}
read -ra selected <<<"${CASES:-$(in_order | xargs)}"
for name in "${selected[@]}"; do
    [[ " $all " == *" $name "* ]] || refuse "there is no case \"$name\"; the cases are: $all"
done

# The lab starts with an empty environment.
options=(SEED="$SEED" VICTIM="${VICTIM:-node1}")
for name in "${!CLIENT_@}"; do options+=("$name=${!name}"); done

# Prints a hash of everything that all cases depend on: the program, the options and the shared files.
hash_inputs() {
    {
        sha256sum <"$REHEARSE"
        printf '%s\n' "${options[@]}"
        cd "$repository"
        find Tests/System/Kubernetes/{chart,clients,lab,library,manifests} packaging/{kubectl-rehearse,watch} \
            models/{session-cache,two-nodes-six-pods,valkey-three-zones} -type f ! -name '*.md' ! -name '*.pyc' -print0 |
            LC_ALL=C sort -z | xargs -0 sha256sum
    } | sha256sum
}

# record_of CASE INPUTS: prints the path of the file that exists if the case has passed with these inputs.
record_of() {
    echo "$build/passed/$1-$(cat - "$tests/cases/$1.sh" <<<"$2" | sha256sum | cut -c 1-32)"
}

cases=() skipped=()
inputs=$(hash_inputs)
for name in "${selected[@]}"; do
    if [ -z "${AGAIN:-}" ] && [ -e "$(record_of "$name" "$inputs")" ]; then skipped+=("$name"); else cases+=("$name"); fi
done
if [ ${#skipped[@]} -gt 0 ]; then
    echo "skipped, because they have passed with this program (AGAIN=1 runs them): ${skipped[*]}"
fi
[ ${#cases[@]} -gt 0 ] || exit 0

mkdir -p "$build/passed"
"$tests/lab/install.sh" "$build/tools"
[ -x "$build/helm3/bin/helm" ] ||
    micromamba create --yes --quiet --prefix "$build/helm3" --channel conda-forge kubernetes-helm=3
if [[ " ${cases[*]}" == *" clients"* ]]; then "$tests/clients/install.sh" "$build/clients"; fi

declare -A running=() started=() records=()
failed=()

start_case() {
    local folder=$results/$1
    rm -rf "$folder"
    mkdir -p "$folder"
    touch "$folder/summary"
    records[$1]=$(record_of "$1" "$(hash_inputs)")
    rm -f "${records[$1]}"
    "$tests/lab/lab.sh" "$build/tools" "$folder/lab" env "${options[@]}" timeout --foreground $((1500 * CLIENT_TRIALS)) \
        "$tests/library/run-case.sh" "$1" "$folder" "$(readlink -f "$REHEARSE")" </dev/null >"$folder/log" 2>&1 &
    running[$!]=$1 started[$1]=$SECONDS
}

finish_next_case() {
    local pid name result=passed
    wait -n -p pid "${!running[@]}" || result=FAILED
    name=${running[$pid]}
    unset "running[$pid]"
    echo "$result: $name ($((SECONDS - ${started[$name]})) s)"
    sed 's/^/    /' "$results/$name/summary"
    if [ $result = FAILED ]; then
        failed+=("$name")
        echo "    see $results/$name/log"
    elif [ "$(record_of "$name" "$(hash_inputs)")" = "${records[$name]}" ]; then
        touch "${records[$name]}"
    else
        echo "    the program or a test file changed while the case ran, so it will run again next time"
    fi
}

trap 'kill "${!running[@]}" 2>/dev/null || true; wait; exit 130' INT TERM HUP
for name in "${cases[@]}"; do
    if [ ${#running[@]} -ge "$JOBS" ]; then finish_next_case; fi
    while needs_machine "$name" && [ ${#running[@]} -gt 0 ]; do finish_next_case; done
    start_case "$name"
    if needs_machine "$name"; then finish_next_case; fi
done
while [ ${#running[@]} -gt 0 ]; do finish_next_case; done

echo "$((${#cases[@]} - ${#failed[@]})) of ${#cases[@]} cases passed in $((SECONDS / 60)) min $((SECONDS % 60)) s"
[ ${#skipped[@]} = 0 ] || echo "skipped: ${#skipped[@]} that passed earlier"
[ ${#failed[@]} = 0 ] || { echo "failed: ${failed[*]}"; exit 1; }
