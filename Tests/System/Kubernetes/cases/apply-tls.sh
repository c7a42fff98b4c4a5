# shellcheck shell=bash
# Servers with a password that accept only TLS with a client certificate. rehearse apply keeps a second run out, gets
# SIGINT, SIGHUP and SIGKILL, finishes with a forecast, and is undone.
use_tls
add_workers node1 node2 node3
start_pods "node1 node2 node3 node1 node3 node2" create_objects_with_tls >>setup.log
form_cluster 6 >>setup.log
start_dns
remember_start
ask kubectl rehearse -n shop --skip new-workers --runs 8 --patch fix

# shellcheck disable=SC2034 # The library reads it.
apply_options=(--yes)
begin_fault "apply with 5 signals and a forecast"
start_apply --yes
# The first run certainly has the lock once it has replaced a pod.
attend_until has_replaced 1
status=0
timeout 60 kubectl rehearse apply fix --yes </dev/null >second.log 2>&1 || status=$?
check "a second run exits with 1 (found $status)" [ $status = 1 ]
check "the second run says why" grep -i 'another rehearse apply' second.log
send_signal INT
interrupt_apply KILL HUP KILL KILL
complete_apply
check "the run ends with a forecast" grep -Ew 'OK|WARN|DOWN' apply.log
check "no replica is on its master's worker" replicas_are_elsewhere

: "${password:?}" "${certificates:?}"
list_objects >objects.json
check "no secret is in a file or an object" not grep -rqF -e "${password##* }" -e "$(printf %s "$password" | base64)" \
    -e "$(sed -n 2p "$certificates/tls.key")" -e "$(base64 -w 0 "$certificates/tls.key")" .
undo_apply
