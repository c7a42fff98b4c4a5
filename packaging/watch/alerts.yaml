# For Prometheus: rule_files, or the content of a PrometheusRule. Only the critical alerts need to wake somebody.
#
# A cluster is identified by job and namespace. A critical alert about the cluster keeps firing until the recorder has
# seen the recovery, so it does not resolve when the recorder restarts or goes blind. It reads its own ALERTS series
# for that: if you rename it, rename it in the expressions too. It gives up on a recorder that has been gone for a day.
groups:
- name: rehearse
  rules:
  - alert: RedisShardTakesNoWrites
    expr: |
      min by (job, namespace, shard) (rehearse_shard_writable) == 0
      or (
        max by (job, namespace, shard) (ALERTS{alertname="RedisShardTakesNoWrites", alertstate="firing"})
        unless on (job, namespace, shard) rehearse_shard_writable
        unless on (job, namespace) rehearse_cluster_observed == 1
        and on (job, namespace) last_over_time(rehearse_build_info[1d])
      )
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.job }}: shard {{ $labels.shard }} refuses writes"
      description: "Some of its slots have refused writes for over a minute. The recorder's status page shows whether the master is unavailable or answers NOREPLICAS, OOM or MISCONF."
  - alert: RedisClusterUnreachable
    expr: |
      max by (job, namespace) (rehearse_servers_answering) == 0
      or (
        max by (job, namespace) (ALERTS{alertname="RedisClusterUnreachable", alertstate="firing"})
        unless on (job, namespace) (rehearse_servers_answering > 0 unless on (job, namespace) rehearse_shard_writable == 0)
        and on (job, namespace) last_over_time(rehearse_build_info[1d])
      )
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.job }}: no server answers"
      description: "Every server is down or frozen, or the recorder is cut off or rejected. Its /-/ready page gives the reason. This alert resolves once servers answer and no shard refuses writes."
  - alert: RedisRecorderDown
    expr: |
      (max by (job, namespace) (last_over_time(rehearse_build_info[1d])) unless on (job, namespace) rehearse_build_info)
      or max by (job, namespace) (time() - rehearse_textfile_timestamp_seconds > 15 * 60)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: "{{ $labels.job }}: the recorder is down"
      description: "It can't be scraped, or its textfile is more than 15 minutes old. No other alert about this cluster can start firing until it is back."
  - alert: RedisRecorderBlind
    expr: |
      (min by (job, namespace) (rehearse_recorder_ready) == 0 or min by (job, namespace) (rehearse_cluster_observed) == 0)
      unless on (job, namespace) rehearse_servers_answering == 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: the recorder can't see the whole cluster"
      description: "It can't query a master, list the pods or import the cluster, or it is short of CPU. Its status page gives the reason."
  - alert: RedisNodeLossFatal
    expr: rehearse_node_loss_survival_ratio < 0.5
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: losing {{ $labels.node }} would stop writes until someone intervenes"
      description: "With the current roles, the cluster would not recover from the loss of {{ $labels.node }} by itself. Do not drain or restart it. The recorder's status page lists the fixes."
  - alert: RedisSurvivalUnknown
    expr: rehearse_survival_known == 0 unless on (job, namespace) rehearse_servers_answering == 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: the effect of losing a worker or zone is unknown"
      description: "Some worker or zone has no survival ratio, so RedisNodeLossFatal can't fire for it. The recorder's status page says what is missing."
  - alert: RedisForecastStale
    expr: rehearse_forecast_current == 0 or time() - rehearse_forecast_timestamp_seconds > 2 * 86400
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: the forecast is missing or out of date"
      description: "Failover times, growth and fixes may not match the current cluster. Check the recorder's log. Survival ratios don't depend on the forecast."
  - alert: RedisShardWithoutReplica
    expr: rehearse_shard_replicas_in_sync == 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: shard {{ $labels.shard }} has no replica that can be promoted"
      description: "If its master is lost now, its keys are gone until the master returns. Look for a replica that is down, is loading, repeats a full resync, or has cluster-replica-no-failover set."
  - alert: RedisSlotsUnassigned
    expr: rehearse_cluster_unassigned_slots > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: {{ $value }} slots have no master"
      description: "Their keys can't be read or written. Run redis-cli --cluster check."
  - alert: RedisClusterViewsDiffer
    expr: rehearse_cluster_views > 1
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: servers disagree on who owns the slots"
      description: "{{ $value }} different views for over two minutes. Clients may write to a master that was replaced. Look for a network partition, or a server that missed a CLUSTER FORGET."
  # increase() extrapolates, so two elections can count as more than two. The second part counts across restarts.
  - alert: RedisFailsOverRepeatedly
    expr: |
      sum without (reason) (
        (
          max_over_time(rehearse_failovers_total{reason="election"}[1h]) - min_over_time(rehearse_failovers_total{reason="election"}[1h])
          and resets(rehearse_failovers_total{reason="election"}[1h]) == 0
        )
        or changes(rehearse_failovers_total{reason="election"}[1h]) - resets(rehearse_failovers_total{reason="election"}[1h])
      ) > 2
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: {{ $value }} failovers within an hour"
      description: "These failovers were automatic. Usually a worker or its storage stalls for longer than cluster-node-timeout. The recordings of these incidents show which server stopped responding first."
  - alert: RedisFillsSoon
    expr: rehearse_exhaustion_timestamp_seconds - time() < 3 * 86400
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: {{ $labels.resource }} will be full in {{ $value | humanizeDuration }}"
      description: "This estimate is based on the growth of the last few days. Writes will then be refused or keys evicted, depending on maxmemory-policy."
  - alert: RedisForecastMissed
    expr: sum without (verdict) (increase(rehearse_incidents_total{verdict="disagrees"}[1h])) > 0
    labels: {severity: info}
    annotations:
      summary: "{{ $labels.job }}: an incident did not match the forecast"
      description: "The forecast failover times may be wrong too. The incident's page names the change to the model that fits best."
  - alert: RedisNotRecorded
    expr: increase(rehearse_recording_errors_total[15m]) > 0
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: "{{ $labels.job }}: incidents are not being recorded"
      description: "The recorder can't write. Check its log and the free space on its volume. The cluster itself may be healthy."
