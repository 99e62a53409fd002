# For promtool: a container has the clock of its machine, so the test cannot set it.
rule_files: [/etc/prometheus/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'node_time_seconds{instance="right"}', values: 0+60x20}
      - {series: 'node_timex_sync_status{instance="right"}', values: 1x20}
      - {series: 'node_time_seconds{instance="ahead"}', values: 5+60x20}
    alert_rule_test:
      - eval_time: 20m
        alertname: ClockWrong
        exp_alerts:
          - exp_labels: {instance: ahead, severity: warning}
            exp_annotations: {summary: The clock of ahead is wrong or not synchronised}
