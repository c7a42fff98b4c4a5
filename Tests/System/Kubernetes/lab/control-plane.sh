#!/bin/bash
# The first process of the lab: starts the control plane, and then runs its arguments as a command.
set -euo pipefail
[ $$ = 1 ] || { echo "control-plane.sh only runs inside lab.sh" >&2; exit 1; }
here=$(dirname "$(readlink -f "$0")")

mount -t tmpfs tmpfs /run
mkdir -p /run/lab/{bin,volumes}
ln -s "$here/worker.sh" /run/lab/bin/worker

# The API server listens on the address of the "kubernetes" Service, so pods reach it without kube-proxy.
# This namespace also routes between the workers. Packets for a worker that is off are dropped without an answer.
api=10.96.0.1
ip link set lo up
ip address add $api/32 dev lo
ip route add blackhole 10.0.0.0/8
echo 1 >/proc/sys/net/ipv4/ip_forward

key=/run/lab/key.pem certificate=/run/lab/certificate.pem token=$(openssl rand -hex 16)
openssl ecparam -name prime256v1 -genkey -noout -out $key
openssl req -x509 -key $key -subj /CN=lab -addext subjectAltName=IP:$api -days 2 -out $certificate
echo "$token,admin,admin,system:masters" >/run/lab/tokens.csv
install -m 600 /dev/stdin "$KUBECONFIG" <<END
apiVersion: v1
kind: Config
current-context: lab
contexts: [{name: lab, context: {cluster: lab, user: admin}}]
clusters: [{name: lab, cluster: {server: "https://$api", certificate-authority: $certificate}}]
users: [{name: admin, user: {token: "$token"}}]
END

daemon() { "$@" >"$LAB_LOGS/$1.log" 2>&1 & }
daemon etcd --data-dir /run/lab/etcd --listen-client-urls http://127.0.0.1:2379 \
    --advertise-client-urls http://127.0.0.1:2379 --listen-peer-urls http://127.0.0.1:2380
daemon kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address $api --advertise-address $api \
    --secure-port 443 --service-cluster-ip-range 10.96.0.0/24 --cert-dir /run/lab \
    --tls-cert-file $certificate --tls-private-key-file $key --token-auth-file /run/lab/tokens.csv \
    --authorization-mode RBAC --kubelet-preferred-address-types InternalIP \
    --service-account-issuer https://$api --service-account-key-file $key --service-account-signing-key-file $key
until kubectl get --raw /readyz >/dev/null 2>&1; do
    [ $SECONDS -lt 120 ] || { echo "the API server did not start: see $LAB_LOGS/kube-apiserver.log" >&2; exit 1; }
    sleep 1
done
daemon kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
daemon kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
    --root-ca-file $certificate --service-account-private-key-file $key --flex-volume-plugin-dir /run/lab/flex

"$@"
