# shellcheck shell=bash
# Servers with a password that accept only TLS with a client certificate. rehearse apply keeps a second run out, gets
# SIGINT, SIGHUP and SIGKILL, finishes with a forecast, and is undone.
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
create_objects() {
    kube create secret tls cache-tls --cert $certificates/tls.crt --key $certificates/tls.key
    kubectl apply -f manifests
}
add_workers node1 node2 node3
start_pods "node1 node2 node3 node1 node3 node2" create_objects >>setup.log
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

: "${password:?}"
list_objects >objects.json
check "no secret is in a file or an object" not grep -rqF -e "${password##* }" -e "$(printf %s "$password" | base64)" \
    -e "$(sed -n 2p $certificates/tls.key)" -e "$(base64 -w 0 $certificates/tls.key)" .
undo_apply
