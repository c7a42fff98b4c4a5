# shellcheck shell=bash
# kubectl rehearse compare through port forwards, on Valkey with a password, TLS and client certificates.
# shellcheck disable=SC2034,SC2154 # The library reads and sets them.
export WRITER_TIMEOUT=0.1
use_tls
sed -i -e 's|image: redis:.*|image: valkey/valkey:9.0.3|' -e 's/redis-server/valkey-server/' manifests/statefulset.yaml
add_workers node1 node2
for name in node1 node2; do worker load $name "$LAB_TOOLS/valkey/image.tar"; done
start_pods "node1 node2 node1 node2 node1 node2" create_objects_with_tls >>setup.log
form_cluster 6 >>setup.log
add_laptop

check "a drill without TLS is refused" not on_laptop kubectl rehearse compare -n shop 2>plain.log
check "the refusal names --tls" grep -e --tls plain.log
drill_options=(--tls --sni cache --cacert "$certificates/tls.crt" --cert "$certificates/tls.crt" --key "$certificates/tls.key")
run_drill tls

start_drill killed-forward
survivor=$(surviving_master)
delete_victim
signal_forward KILL "$survivor"
finish_drill
