# shellcheck shell=bash
# A dump in which a master is over its maxmemory and refuses writes. The advice: raise the limit.
add_workers node1 node2 node3
deploy node1 node2 node3 node2 node3 node1
redis 0 SETRANGE '{b}large' 30000000 x
redis 0 CONFIG SET maxmemory 20mb
wait_until "writes are refused" not takes_writes
ask kubectl rehearse -n shop --goal lose-worker --patch fix
# The limit was only set at run time, so redis.conf needs no change.
confirm_manual_steps 'there is room|redis.conf'
run_commands --recover
wait_until "writes resume" takes_writes
apply_patch 6
