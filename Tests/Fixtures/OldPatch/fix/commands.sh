#!/bin/sh
# Carries out the fixes in order, and stops at the first error. Read it before you run it.
# Each wait gives up after WAIT_SECONDS (600). The exit status is 3 if steps had to be skipped.
set -eu

main() {
  say 'cluster-replica-no-failover no'
  send redis-0 CONFIG SET cluster-replica-no-failover no
  send redis-1 CONFIG SET cluster-replica-no-failover no
  send redis-2 CONFIG SET cluster-replica-no-failover no
  send redis-3 CONFIG SET cluster-replica-no-failover no
  send redis-4 CONFIG SET cluster-replica-no-failover no
  send redis-5 CONFIG SET cluster-replica-no-failover no

  say '4 more workers and required anti-affinity, so that each worker has one pod'
  manual 'add worker node1 and wait until it is Ready (kubeadm: kubeadm token create --print-join-command)'
  manual 'add worker node2 and wait until it is Ready (kubeadm: kubeadm token create --print-join-command)'
  manual 'add worker node3 and wait until it is Ready (kubeadm: kubeadm token create --print-join-command)'
  manual 'add worker node4 and wait until it is Ready (kubeadm: kubeadm token create --print-join-command)'
  say 'applying this restarts every pod once, still without the hook: about 9 s of downtime; masters may change'
  kubectl apply -f "$(dirname "$0")"/patches/new-objects.yaml
  kube patch statefulset/redis --type strategic --patch-file "$(dirname "$0")"/patches/statefulset-redis.yaml
  await_rollout statefulset/redis 6
  if placed redis-0=worker-1 redis-1=worker-2; then
    promote redis-0
    promote redis-1
    promote redis-2
  fi
  say 'make the same change wherever you keep the manifests, or the next deployment undoes it'
}

say() { printf '== %s\n' "$1"; }

fail() {
  printf 'error: %s\n' "$1" >&2
  exit 1
}

manual() {
  printf 'MANUAL STEP: %s\n' "$1"
  shift
  [ $# -eq 0 ] || printf '    %s\n' "$@"
  printf 'Press Enter when it is done.\n'
  read -r _ || fail 'stopped at a manual step, because the input has ended'
}

# await WHAT COMMAND...: repeats a command until it succeeds.
await() (
  what=$1 end=$(($(date +%s) + ${WAIT_SECONDS:-600}))
  shift
  until ("$@") >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$end" ] || fail "gave up waiting until $what"
    sleep 1
  done
)

# query SERVER WORD...: prints the reply. redis-cli exits with 0 after an error reply, so the reply is checked.
query() (
  reply=$(cli "$@") || fail "$*: no reply${reply:+: $reply}"
  reply=$(printf '%s\n' "$reply" | tr -d '\r')
  case $reply in
  NOAUTH* | WRONGPASS*) fail "$*: $reply (give redis-cli the password in REDISCLI_AUTH)" ;;
  '' | ERR* | NOPERM* | LOADING* | BUSY* | DENIED* | MASTERDOWN* | CLUSTERDOWN*) fail "$*: ${reply:-no reply}" ;;
  esac
  printf '%s\n' "$reply"
)

# send SERVER WORD...: runs a command whose reply must be OK.
send() (
  printf '%s\n' "$*"
  reply=$(query "$@") || exit 1
  case $reply in OK*) ;; *) fail "$*: $reply" ;; esac
)

# field SERVER SECTION NAME: prints a field of INFO.
field() (
  reply=$(query "$1" INFO "$2") || exit 1
  printf '%s\n' "$reply" | sed -n "s/^$3://p"
)

has_role() { [ "$(field "$1" replication role)" = "$2" ]; }

in_sync() { [ "$(field "$1" replication master_link_status)" = up ]; }

has_replica() { query "$1" INFO replication | grep -q state=online; }

await_sync() (
  for server; do await "$server is in sync with its master" in_sync "$server" || exit 1; done
)

# promote SERVER: makes it a master, unless it is one. A server abandons a manual failover after 5 seconds.
promote() (
  role=$(field "$1" replication role)
  [ "$role" != master ] || exit 0
  await_sync "$1"
  for _ in 1 2 3; do
    send "$1" CLUSTER FAILOVER
    for _ in 1 2 3 4 5 6 7; do
      if has_role "$1" master; then
        await "the old master follows $1" has_replica "$1"
        exit 0
      fi
      sleep 1
    done
  done
  fail "$1 did not take over: read its log"
)

worker_of() { kube get pod "$1" -o 'jsonpath={.spec.nodeName}'; }

# placed POD=WORKER...
placed() (
  for pair; do
    worker=$(worker_of "${pair%=*}") || worker=''
    [ "$worker" != "${pair##*=}" ] || continue
    printf 'SKIPPED: the steps for the roles expect %s on %s, but it is on %s.\n' \
      "${pair%=*}" "${pair##*=}" "${worker:-no worker}"
    printf 'The forecast of this fix may not hold. Run rehearse on the cluster again.\n'
    exit 1
  done
)

# await_rollout WORKLOAD PODS
await_rollout() {
  kube rollout status "$1" --timeout "$(($2 * ${WAIT_SECONDS:-600}))s"
}

# Runs redis-cli in a server's container, so that the password stays there.
cli() (
  server=$1
  shift
  kube exec "$server" -c "$(container "$server")" -- redis-cli "$@"
)

container() { printf '%s\n' redis; }

kube() { kubectl -n shop "$@"; }

status=0
main
exit "$status"
