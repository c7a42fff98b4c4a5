# shellcheck shell=bash
# A chart whose Job has the servers' labels and affinity, with a worker for each pod. The fixes must survive a second
# patch, and upgrades with Helm 3 and Helm 4.
printf 'existingSecret: cache\njob: {enabled: true}\n' >values.yaml
add_workers node{1..6}
start_pods "$(echo node{1..6})" helm install cache ./chart -n shop -f values.yaml
form_cluster 6
start_dns
save_state
input=(--chart ./chart -f values.yaml --release cache --namespace shop state.yaml nodes.txt)
ask rehearse "${input[@]}" --goal rolling-restart --with anti-affinity,pdb,probe,failback --patch fix
begin_fault "apply"
apply_patch 6
expect_no_downtime

mv fix first
ask kubectl rehearse -n shop --goal restart-all:2min --patch fix
POST_RENDERER=$PWD/first/kustomize CHART=./chart apply_patch 6

has_fixes() {
    statefulset_has '.spec.template.spec | .affinity.podAntiAffinity
        and (.containers[0] | .readinessProbe and .lifecycle.preStop and .lifecycle.postStart)' &&
        kube get pdb cache -o json | jq -e '.status.disruptionsAllowed == 1 and .status.expectedPods == 6'
}

for version in 3 4; do
    begin_fault "an upgrade with Helm $version"
    PATH=/run/lab/helm$version:$PATH sh fix/kustomize/helm.sh upgrade cache ./chart -n shop --reuse-values \
        --set "podAnnotations.helm=v$version" --timeout 120s
    kube rollout status statefulset/cache --timeout 400s
    wait_until "the cluster is healthy again" is_healthy 6
    expect_no_downtime
    expect_writes_kept
    wait_until "the fixes are in place" has_fixes
done

# failback_ends NAME STATUS PATTERN SECONDS: runs the job, with that limit on the wait of all runs.
failback_ends() {
    kube create job "$1" --from cronjob/cache-failback --dry-run=client -o json |
        jq --arg limit "$4" '.spec.template.spec.containers[0].env += [{name: "FAILBACK_MAX_WAIT_SECONDS", value: $limit}]' |
        kube create -f -
    wait_until "the job ends" job_has "$1" '.succeeded or .failed'
    check "the job has $2" job_has "$1" ".$2"
    check "its log says: $3" grep "$3" <<<"$(kube logs "job/$1" -c failback)"
}

kubectl cordon node1
failback_ends first-wait succeeded 'waiting: worker node1 is cordoned' 3600
sleep 3
failback_ends second-wait failed 'no run has been able to act' 3
kubectl uncordon node1
run_failback_job
check "the job is not held up by the chart's finished Job" \
    grep 'nothing to do' <<<"$(kube logs --selector app.kubernetes.io/name=cache-failback -c failback)"
failback_ends new-wait succeeded 'waiting: .* the quiet time is 1800' 20
check "Helm 4 has no conflict without the post-renderer" helm upgrade cache ./chart -n shop --reuse-values --no-hooks
