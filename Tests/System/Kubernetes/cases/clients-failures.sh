# shellcheck shell=bash
# With the advised settings, every client library comes back soon after a master crashes or hangs.
deploy_for_clients
measure_clients kill freeze
