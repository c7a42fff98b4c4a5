#!/bin/sh
# rehearse-failback-places v1
# Writes "ADDRESS WORKER ZONE" to FAILBACK_PLACES for each pod that matches FAILBACK_SELECTOR.
# A line "# wait: REASON" tells the failback script to do nothing in this run.
# The last line repeats the termination message of the latest run of the job FAILBACK_NAME.
set -efu
: "${FAILBACK_SELECTOR:?}" "${FAILBACK_PLACES:?}"
account=/var/run/secrets/kubernetes.io/serviceaccount
host=$KUBERNETES_SERVICE_HOST
case $host in *:*) host="[$host]" ;; esac

# get PATH [CURL_OPTION...]: prints each string and each "true" of the reply as ".path.to.field VALUE".
get() {
  path=$1
  shift
  json=$(sed 's/^/Authorization: Bearer /' "$account/token" |
    curl -fsSgG --max-time 20 --noproxy '*' --cacert "$account/ca.crt" -H @- "$@" "https://$host:$KUBERNETES_SERVICE_PORT/api/v1/$path") ||
    { echo "error: cannot get $path from the API server" >&2; exit 1; }
  # Without escape sequences, the text between quotes alternates between punctuation and strings.
  printf '%s\n' "$json" | sed 's/\\.//g' | awk -v RS='"' '
    function emit(value,  d, path) { for (d = 1; d <= depth; d++) path = path "." key[d]; print path, value }
    NR % 2 == 0 { if (expectKey) key[depth] = $0; else emit($0); expectKey = 0; next }
    {
      gsub(/[ \t\r\n]/, "")
      for (i = 1; i <= length($0); i++) {
        c = substr($0, i, 1)
        if (c == "{" || c == "[") { key[++depth] = 0; isObject[depth] = expectKey = (c == "{") }
        else if (c == "}" || c == "]") depth--
        else if (c == ",") { expectKey = isObject[depth]; if (!expectKey) key[depth]++ }
        else if (c == "t") emit("true")
      }
    }'
}

pods=$(get "namespaces/$(cat "$account/namespace")/pods" --data-urlencode "labelSelector=$FAILBACK_SELECTOR")
printf '%s\n' "$pods" | awk '
  sub(/^[.]items[.]/, "") { field[$1] = $2 }
  END {
    for (i = 0; (i ".metadata.name") in field; i++) {
      ip = field[i ".status.podIP"]; state = field[i ".status.phase"]
      if (state == "Running" && ip == "") state = "without an IP address"
      if ((i ".metadata.deletionTimestamp") in field) state = "Terminating"
      if (state != "Running") print "# wait: pod", field[i ".metadata.name"], "is", state
      else print (ip ~ /:/ ? "[" ip "]" : ip), field[i ".spec.nodeName"]
    }
  }' | while read -r address worker; do
  if [ "$address" = "#" ]; then echo "# $worker"; continue; fi
  node=$(get "nodes/$worker")
  printf '%s\n' "$node" | awk -v address="$address" -v worker="$worker" '
    { field[$1] = $2 }
    $1 ~ /^[.]status[.]conditions[.][0-9]+[.]type/ && $2 == "Ready" { ready = $1; sub(/type/, "status", ready) }
    END {
      zone = field[".metadata.labels.topology.kubernetes.io/zone"]
      if (field[".spec.unschedulable"] == "true") print "# wait: worker", worker, "is cordoned"
      else if (field[ready] != "True") print "# wait: worker", worker, "is not ready"
      else print address, worker, (zone == "" ? "-" : zone)
    }'
done >"$FAILBACK_PLACES"

if [ -n "${FAILBACK_NAME:-}" ]; then
    runs=$(get "namespaces/$(cat "$account/namespace")/pods" --data-urlencode "labelSelector=app.kubernetes.io/name=$FAILBACK_NAME")
    printf '%s\n' "$runs" | awk '
        sub(/[.]state[.]terminated[.]finishedAt/, "", $1) { ended[$1] = $2 }
        sub(/[.]state[.]terminated[.]message/, "", $1) && $2 ~ /^(ok|waiting-since=)/ { message[$1] = $2 }
        END {
            for (run in message) if (ended[run] > latest) { latest = ended[run]; last = message[run] }
            if (last != "") print "# last run:", last
        }' >>"$FAILBACK_PLACES"
fi
cat "$FAILBACK_PLACES"
