# shellcheck shell=bash
# After Rehearse's plan, no client library with the advised settings waits more than 5 s in a planned event.
deploy_for_clients
measure_clients restart apply drain
