# shellcheck shell=bash
# The reference goes from NFS to local volumes, with the plan of what-if. apply is killed three times, and a master
# once. Then the old storage is removed, and a worker is lost.
use_reference
add_workers node1 node2 node3
start_pods "node1 node2 node3 node2 node3 node1" kube apply -f manifests >>setup.log
form_cluster 6 >>setup.log
contents fill
fill_all_slots 30000
contents save contents.json
kubectl patch pv redis-nfs-pv{1..3} -p '{"spec": {"persistentVolumeReclaimPolicy": "Recycle"}}'
add_local_volumes node1 node2 node3
ask kubectl rehearse what-if -n shop storage=local lose-worker --runs 4 --patch fix
answer '.clusters[0].plan.summary' | tee -a summary

track_pods
begin_fault "the plan"
kill_apply_after 'apply the changed objects' 1
kill_apply_after 'replace pod' 0.2
kill_apply_after 'CLUSTER MEET' 0
start_apply "${apply_options[@]:?}"
attend_until has_replaced 3
# Its replica is empty at this moment.
kill_master redis-app-5
# A crash may cost a master its last writes, so the result is not verified.
finish_apply 3
grep -E '^(Keys|Evictions|Failovers|Time):' apply.log | xargs | tee -a summary
check "every key, TTL, user, function and setting is kept" contents compare contents.json
expect_writes_kept
check "all claims are local" claims_have '.spec.storageClassName == "local"'
check "the old volumes are retained" [ "$(kubectl get pv | grep -c 'Retain *Released')" = 6 ]
expect_no_restart kube apply -f fix/change.yaml

tail -n 1 apply.log | sh
check "the printed command frees them" not kubectl get pv redis-nfs-pv1
rm -r /run/lab/volumes/*
ask kubectl rehearse -n shop --no-advice --runs 8
check "no event concerns NFS" answer '.clusters[0].events | all(.id | test("nfs") | not)'
lose_workers node1 "$(promised lose-worker)"
