# shellcheck shell=bash
# The reference deployment gets a third worker. rehearse apply is killed ten times, finishes, and is undone.
use_reference
add_workers node1 node2
start_pods "node1 node2 node2 node1 node2 node1" kube apply -f manifests >>setup.log
form_cluster 6 >>setup.log
start_dns
fill 30000
ask kubectl rehearse -n shop --runs 8 --patch fix
check "the plan moves two pods to a new worker" [ "$(planned_replacements)" = 8 ]

on_manual_step() {
    [[ $1 == *node3* ]] || fail "unexpected manual step: $1"
    # The step may be asked again after a kill.
    kubectl get node node3 >/dev/null 2>&1 || add_workers node3
}
remember_start
expect_no_change 0 rehearse apply fix --dry-run --no-forecast

begin_fault "apply with 10 kills"
interrupt_apply KILL KILL KILL KILL KILL KILL KILL KILL KILL KILL
complete_apply
check "each worker has one master" masters_are_spread
check "no replica is on its master's worker" replicas_are_elsewhere
undo_apply
