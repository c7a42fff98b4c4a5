# shellcheck shell=bash
# A kustomization that generates its ConfigMap. The plan changes a directive and adds the hook. Once the patches are a
# component of the kustomization, the next deployment restarts nothing.
configure cluster-node-timeout 60000
sed -n 's/^    //p' manifests/config.yaml >manifests/redis.conf
rm manifests/config.yaml
cat >manifests/kustomization.yaml <<END
namespace: shop
resources: [service.yaml, statefulset.yaml]
configMapGenerator:
  - {name: cache, files: [redis.conf]}
END
# The kustomization sets the namespace.
sed -i '/^  namespace:/d' manifests/{service,statefulset}.yaml
add_workers node1 node2 node3
start_pods "node1 node2 node3 node2 node3 node1" kubectl apply -k manifests >>setup.log
form_cluster 6 >>setup.log
remember_start
ask kubectl rehearse -n shop --goal lose-worker --with node-timeout --with hook --runs 8 --patch fix
timeout=$(answer '[.clusters[0].fixes[].apply[] | capture("cluster-node-timeout (?<ms>[0-9]+)").ms][0]')
check "the advised timeout is shorter" [ "$timeout" -lt 60000 ]

begin_fault "apply"
complete_apply

cp -r fix/patches manifests/rehearse
echo 'components: [rehearse]' >>manifests/kustomization.yaml
expect_no_restart kubectl apply -k manifests
check "the pods still have the hook" statefulset_has '.spec.template.spec.containers[0].lifecycle.preStop'
expect_lasting_setting cluster-node-timeout "$timeout"
expect_writes_kept
