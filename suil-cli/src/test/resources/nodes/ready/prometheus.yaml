packages: [curl]
data:
  prometheus: &quick
    settings: {global: {scrape_interval: 1s, evaluation_interval: 1s}}
works: |
  timeout 60 sh -c "until promtool query instant http://localhost:9090 'up{job=\"node\"} == 1' | grep -q $(hostname); do sleep 1; done"
  # Nobody else can ask.
  ! curl -s -m 5 "http://$(hostname -I | cut -d' ' -f1):9090/"
change:
  prometheus:
    <<: *quick
    receiver: {webhook_configs: [{url: "http://localhost:9999/"}]}
    alerts:
      Example: {expr: 'up{job="node"} == 1', for: 0s, summary: "{instance} answers"}
then: |
  # If the alert was sent before Alertmanager restarted, Prometheus sends it again only after a minute.
  timeout 180 sh -c "until amtool --alertmanager.url http://localhost:9093 alert query | grep -q '$(hostname).* answers'; do sleep 1; done"
service: prometheus
left: [package prometheus, package prometheus-node-exporter]
