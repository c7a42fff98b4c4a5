# promtool test rules alerts-test.yaml
# One sample and one evaluation a minute. `stale` marks a failed scrape, or a series that the recorder stops exporting.
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: A healthy cluster with two elections, a short outage and many manual failovers raises no alert
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a"}', values: 1x120}
      - {series: 'rehearse_recorder_ready{job="orders", instance="a"}', values: 1x120}
      - {series: 'rehearse_servers_answering{job="orders", instance="a"}', values: 6x120}
      - {series: 'rehearse_cluster_observed{job="orders", instance="a"}', values: 1x120}
      - {series: 'rehearse_shard_writable{job="orders", instance="a", shard="2"}', values: 1x88 0 1x30}
      - {series: 'rehearse_node_loss_survival_ratio{job="orders", instance="a", node="worker-1"}', values: 1x80 0x9 1x30}
      - {series: 'rehearse_survival_known{job="orders", instance="a"}', values: 1x120}
      - {series: 'rehearse_forecast_current{job="orders", instance="a"}', values: 1x70 0x19 1x30}
      - {series: 'rehearse_forecast_timestamp_seconds{job="orders", instance="a"}', values: 0x120}
      - {series: 'rehearse_shard_replicas_in_sync{job="orders", instance="a", shard="2"}', values: 1x85 0x4 1x30}
      - {series: 'rehearse_cluster_unassigned_slots{job="orders", instance="a"}', values: 0x120}
      - {series: 'rehearse_cluster_views{job="orders", instance="a"}', values: 1x88 2 1x30}
      - {series: 'rehearse_failovers_total{job="orders", instance="a", reason="election"}', values: 0x50 1x20 2x50}
      - {series: 'rehearse_failovers_total{job="orders", instance="a", reason="ordered"}', values: 0+1x120}
      - {series: 'rehearse_exhaustion_timestamp_seconds{job="orders", instance="a", resource="memory"}', values: 9000000x120}
      - {series: 'rehearse_incidents_total{job="orders", instance="a", verdict="disagrees"}', values: 0x120}
      - {series: 'rehearse_incidents_total{job="orders", instance="a", verdict="agrees"}', values: 0+1x120}
      - {series: 'rehearse_recording_errors_total{job="orders", instance="a"}', values: 0x120}
      - {series: 'rehearse_textfile_timestamp_seconds{job="orders", instance="a"}', values: 0+60x120}
    alert_rule_test:
      - {eval_time: 89m, alertname: RedisShardTakesNoWrites, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisClusterUnreachable, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisRecorderDown, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisRecorderBlind, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisNodeLossFatal, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisSurvivalUnknown, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisForecastStale, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisShardWithoutReplica, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisSlotsUnassigned, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisClusterViewsDiffer, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisFailsOverRepeatedly, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisFillsSoon, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisForecastMissed, exp_alerts: []}
      - {eval_time: 89m, alertname: RedisNotRecorded, exp_alerts: []}

  - name: The warnings fire
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a"}', values: 1x120}
      - {series: 'rehearse_servers_answering{job="orders", instance="a"}', values: 6x120}
      - {series: 'rehearse_recorder_ready{job="orders", instance="a"}', values: 0x120}
      - {series: 'rehearse_node_loss_survival_ratio{job="orders", instance="a", node="worker-1"}', values: 0x120}
      - {series: 'rehearse_survival_known{job="orders", instance="a"}', values: 0x120}
      - {series: 'rehearse_forecast_current{job="orders", instance="a"}', values: 0x120}
      - {series: 'rehearse_shard_replicas_in_sync{job="orders", instance="a", shard="2"}', values: 0x120}
      - {series: 'rehearse_cluster_unassigned_slots{job="orders", instance="a"}', values: 100x120}
      - {series: 'rehearse_cluster_views{job="orders", instance="a"}', values: 2x120}
      - {series: 'rehearse_failovers_total{job="orders", instance="a", reason="election"}', values: 0x10 1x10 3x100}
      - {series: 'rehearse_exhaustion_timestamp_seconds{job="orders", instance="a", resource="memory"}', values: 172800x120}
      - {series: 'rehearse_incidents_total{job="orders", instance="a", verdict="disagrees"}', values: 0x5 1x115}
      - {series: 'rehearse_recording_errors_total{job="orders", instance="a"}', values: 0+1x120}
    alert_rule_test:
      - eval_time: 6m
        alertname: RedisRecorderBlind
        exp_alerts: &RedisRecorderBlind
          - exp_labels: {severity: warning, job: orders}
            exp_annotations:
              summary: "orders: the recorder can't see the whole cluster"
              description: "It can't query a master, list the pods or import the cluster, or it is short of CPU. Its status page gives the reason."
      - eval_time: 16m
        alertname: RedisNodeLossFatal
        exp_alerts: &RedisNodeLossFatal
          - exp_labels: {severity: warning, job: orders, instance: a, node: worker-1}
            exp_annotations:
              summary: "orders: losing worker-1 would stop writes until someone intervenes"
              description: "With the current roles, the cluster would not recover from the loss of worker-1 by itself. Do not drain or restart it. The recorder's status page lists the fixes."
      - eval_time: 16m
        alertname: RedisSurvivalUnknown
        exp_alerts: &RedisSurvivalUnknown
          - exp_labels: {severity: warning, job: orders, instance: a}
            exp_annotations:
              summary: "orders: the effect of losing a worker or zone is unknown"
              description: "Some worker or zone has no survival ratio, so RedisNodeLossFatal can't fire for it. The recorder's status page says what is missing."
      - eval_time: 31m
        alertname: RedisForecastStale
        exp_alerts: &RedisForecastStale
          - exp_labels: {severity: warning, job: orders, instance: a}
            exp_annotations:
              summary: "orders: the forecast is missing or out of date"
              description: "Failover times, growth and fixes may not match the current cluster. Check the recorder's log. Survival ratios don't depend on the forecast."
      - eval_time: 11m
        alertname: RedisShardWithoutReplica
        exp_alerts: &RedisShardWithoutReplica
          - exp_labels: {severity: warning, job: orders, instance: a, shard: "2"}
            exp_annotations:
              summary: "orders: shard 2 has no replica that can be promoted"
              description: "If its master is lost now, its keys are gone until the master returns. Look for a replica that is down, is loading, repeats a full resync, or has cluster-replica-no-failover set."
      - eval_time: 6m
        alertname: RedisSlotsUnassigned
        exp_alerts: &RedisSlotsUnassigned
          - exp_labels: {severity: warning, job: orders, instance: a}
            exp_annotations:
              summary: "orders: 100 slots have no master"
              description: "Their keys can't be read or written. Run redis-cli --cluster check."
      - eval_time: 3m
        alertname: RedisClusterViewsDiffer
        exp_alerts: &RedisClusterViewsDiffer
          - exp_labels: {severity: warning, job: orders, instance: a}
            exp_annotations:
              summary: "orders: servers disagree on who owns the slots"
              description: "2 different views for over two minutes. Clients may write to a master that was replaced. Look for a network partition, or a server that missed a CLUSTER FORGET."
      - eval_time: 30m
        alertname: RedisFailsOverRepeatedly
        exp_alerts: &RedisFailsOverRepeatedly
          - exp_labels: {severity: warning, job: orders, instance: a}
            exp_annotations:
              summary: "orders: 3 failovers within an hour"
              description: "These failovers were automatic. Usually a worker or its storage stalls for longer than cluster-node-timeout. The recordings of these incidents show which server stopped responding first."
      - eval_time: 70m
        alertname: RedisFillsSoon
        exp_alerts: &RedisFillsSoon
          - exp_labels: {severity: warning, job: orders, instance: a, resource: memory}
            exp_annotations:
              summary: "orders: memory will be full in 1d 22h 50m 0s"
              description: "This estimate is based on the growth of the last few days. Writes will then be refused or keys evicted, depending on maxmemory-policy."
      - eval_time: 10m
        alertname: RedisForecastMissed
        exp_alerts: &RedisForecastMissed
          - exp_labels: {severity: info, job: orders, instance: a}
            exp_annotations:
              summary: "orders: an incident did not match the forecast"
              description: "The forecast failover times may be wrong too. The incident's page names the change to the model that fits best."
      - eval_time: 20m
        alertname: RedisNotRecorded
        exp_alerts: &RedisNotRecorded
          - exp_labels: {severity: warning, job: orders, instance: a}
            exp_annotations:
              summary: "orders: incidents are not being recorded"
              description: "The recorder can't write. Check its log and the free space on its volume. The cluster itself may be healthy."

  - name: An outage keeps firing while the recorder restarts under another address and is blind, until it sees writes
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a"}', values: 1x9 stale}
      - {series: 'rehearse_cluster_observed{job="orders", instance="a"}', values: 1x9 stale}
      - {series: 'rehearse_shard_writable{job="orders", instance="a", shard="2"}', values: 1x4 0x4 stale}
      - {series: 'rehearse_build_info{job="orders", instance="b"}', values: _x20 1x40}
      - {series: 'rehearse_cluster_observed{job="orders", instance="b"}', values: _x20 0x9 1x30}
      - {series: 'rehearse_shard_writable{job="orders", instance="b", shard="2"}', values: _x30 0x9 1x20}
    alert_rule_test:
      - {eval_time: 5m, alertname: RedisShardTakesNoWrites, exp_alerts: []}
      - eval_time: 6m
        alertname: RedisShardTakesNoWrites
        exp_alerts: &RedisShardTakesNoWrites
          - exp_labels: {severity: critical, job: orders, shard: "2"}
            exp_annotations:
              summary: "orders: shard 2 refuses writes"
              description: "Some of its slots have refused writes for over a minute. The recorder's status page shows whether the master is unavailable or answers NOREPLICAS, OOM or MISCONF."
      - {eval_time: 10m, alertname: RedisShardTakesNoWrites, exp_alerts: *RedisShardTakesNoWrites}
      - {eval_time: 19m, alertname: RedisShardTakesNoWrites, exp_alerts: *RedisShardTakesNoWrites}
      - {eval_time: 20m, alertname: RedisShardTakesNoWrites, exp_alerts: *RedisShardTakesNoWrites}
      - {eval_time: 29m, alertname: RedisShardTakesNoWrites, exp_alerts: *RedisShardTakesNoWrites}
      - {eval_time: 30m, alertname: RedisShardTakesNoWrites, exp_alerts: *RedisShardTakesNoWrites}
      - {eval_time: 39m, alertname: RedisShardTakesNoWrites, exp_alerts: *RedisShardTakesNoWrites}
      - {eval_time: 40m, alertname: RedisShardTakesNoWrites, exp_alerts: []}

  - name: A shard that no longer exists stops firing
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a"}', values: 1x30}
      - {series: 'rehearse_cluster_observed{job="orders", instance="a"}', values: 1x30}
      - {series: 'rehearse_shard_writable{job="orders", instance="a", shard="2"}', values: 0x9 stale}
    alert_rule_test:
      - {eval_time: 9m, alertname: RedisShardTakesNoWrites, exp_alerts: *RedisShardTakesNoWrites}
      - {eval_time: 10m, alertname: RedisShardTakesNoWrites, exp_alerts: []}

  - name: All servers are silent, the recorder restarts, and the servers come back but refuse writes for a while
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a"}', values: 1x9 stale _x2 1x40}
      - {series: 'rehearse_servers_answering{job="orders", instance="a"}', values: 6x4 0x4 stale _x2 0x6 6x30}
      - {series: 'rehearse_recorder_ready{job="orders", instance="a"}', values: 1x4 0x4 stale _x2 0x6 1x30}
      - {series: 'rehearse_cluster_observed{job="orders", instance="a"}', values: 1x4 0x4 stale _x2 0x6 1x30}
      - {series: 'rehearse_shard_writable{job="orders", instance="a", shard="2"}', values: 1x4 stale _x14 0x4 1x20}
    alert_rule_test:
      - {eval_time: 5m, alertname: RedisClusterUnreachable, exp_alerts: []}
      - eval_time: 6m
        alertname: RedisClusterUnreachable
        exp_alerts: &RedisClusterUnreachable
          - exp_labels: {severity: critical, job: orders}
            exp_annotations:
              summary: "orders: no server answers"
              description: "Every server is down or frozen, or the recorder is cut off or rejected. Its /-/ready page gives the reason. This alert resolves once servers answer and no shard refuses writes."
      - {eval_time: 11m, alertname: RedisClusterUnreachable, exp_alerts: *RedisClusterUnreachable}
      - {eval_time: 13m, alertname: RedisClusterUnreachable, exp_alerts: *RedisClusterUnreachable}
      - {eval_time: 20m, alertname: RedisClusterUnreachable, exp_alerts: *RedisClusterUnreachable}
      - {eval_time: 24m, alertname: RedisClusterUnreachable, exp_alerts: *RedisClusterUnreachable}
      - {eval_time: 25m, alertname: RedisClusterUnreachable, exp_alerts: []}
      - {eval_time: 19m, alertname: RedisRecorderBlind, exp_alerts: []}
      - {eval_time: 14m, alertname: RedisRecorderDown, exp_alerts: []}

  - name: A recorder that is gone
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a"}', values: 1x9 stale}
    alert_rule_test:
      - {eval_time: 14m, alertname: RedisRecorderDown, exp_alerts: []}
      - eval_time: 15m
        alertname: RedisRecorderDown
        exp_alerts: &RedisRecorderDown
          - exp_labels: {severity: critical, job: orders}
            exp_annotations:
              summary: "orders: the recorder is down"
              description: "It can't be scraped, or its textfile is more than 15 minutes old. No other alert about this cluster can start firing until it is back."
      - {eval_time: 60m, alertname: RedisRecorderDown, exp_alerts: *RedisRecorderDown}

  - name: An upgrade of the recorder
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a", version="1"}', values: 1x9 stale}
      - {series: 'rehearse_build_info{job="orders", instance="b", version="2"}', values: _x12 1x60}
    alert_rule_test:
      - {eval_time: 16m, alertname: RedisRecorderDown, exp_alerts: []}

  - name: A textfile that is no longer written
    interval: 1m
    input_series:
      - {series: 'rehearse_build_info{job="orders", instance="a"}', values: 1x60}
      - {series: 'rehearse_textfile_timestamp_seconds{job="orders", instance="a"}', values: 0x60}
    alert_rule_test:
      - {eval_time: 15m, alertname: RedisRecorderDown, exp_alerts: []}
      - {eval_time: 25m, alertname: RedisRecorderDown, exp_alerts: *RedisRecorderDown}

  - name: A master that the recorder may not ask
    interval: 1m
    input_series:
      - {series: 'rehearse_servers_answering{job="orders", instance="a"}', values: 5x20}
      - {series: 'rehearse_recorder_ready{job="orders", instance="a"}', values: 1x20}
      - {series: 'rehearse_cluster_observed{job="orders", instance="a"}', values: 0x20}
    alert_rule_test:
      - {eval_time: 6m, alertname: RedisRecorderBlind, exp_alerts: *RedisRecorderBlind}

  - name: A forecast of an unchanged cluster that is not renewed
    interval: 1m
    input_series:
      - {series: 'rehearse_forecast_current{job="orders", instance="a"}', values: 1x40}
      - {series: 'rehearse_forecast_timestamp_seconds{job="orders", instance="a"}', values: -200000x40}
    alert_rule_test:
      - {eval_time: 31m, alertname: RedisForecastStale, exp_alerts: *RedisForecastStale}

  - name: Elections are counted across a restart of the recorder
    interval: 1m
    input_series:
      - {series: 'rehearse_failovers_total{job="orders", instance="a", reason="election"}', values: 7x5 8x5 0x5 1x5 2x20}
    alert_rule_test:
      - {eval_time: 20m, alertname: RedisFailsOverRepeatedly, exp_alerts: []}
      - {eval_time: 30m, alertname: RedisFailsOverRepeatedly, exp_alerts: *RedisFailsOverRepeatedly}
