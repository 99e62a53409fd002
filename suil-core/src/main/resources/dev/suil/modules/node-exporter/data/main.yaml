node-exporter:
  address: "{node}"
  collectors: no
  settings: {}

firewall:
  open:
    node-exporter:
      ports: [9100]
      from: !LOOKUP {field: prometheus.address}

# Without a host that has prometheus, only this host itself may read the metrics.
prometheus:
  address: 127.0.0.1
