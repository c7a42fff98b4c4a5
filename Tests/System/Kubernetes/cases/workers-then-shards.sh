# shellcheck shell=bash
# A new worker and a new shard, in the two stages that `what-if --patch` writes.
add_workers node{1..3}
deploy node{1,2,3,2,3,1}
fill_all_slots 6000
# write_stage WORD...: asks about the cluster as it is now, and writes the plan.
write_stage() {
    rm -rf fix
    save_dump
    rehearse what-if state.yaml nodes.txt "$@" --patch fix --set "demand.keys=${keys:?}" --runs 6 2>&1 | tee screen.log
}
on_manual_step() {
    [[ $1 == *node4* ]] || fail "unexpected manual step: $1"
    add_workers node4
}

write_stage shards=4 workers=4
check "the next stage adds the shard" grep 'what-if .*shards=4 --patch next-stage' screen.log
apply_patch 6
check "the cluster has the new worker" accepts_pods node4
write_stage shards=4
begin_fault "a fourth shard"
run_plan 8 4
