node-exporter:
  address: "{node}"
  collectors: no
  settings: {}
  scrapers: !LOOKUP {field: prometheus.address, format: "{node} {value}", optional: yes}
  clients:
    - !LOOKUP {field: prometheus.address, ip: v4, optional: yes}
    - !LOOKUP {field: prometheus.address, ip: v6, optional: yes}
  firewall:
    - !LOOKUP {field: firewall.unit, self: only, optional: yes}

firewall:
  open:
    node-exporter:
      ports: [9100]
      from:
        - 127.0.0.1
        - !LOOKUP {field: prometheus.address, ip: v4, optional: yes}
        - !LOOKUP {field: prometheus.address, ip: v6, optional: yes}
