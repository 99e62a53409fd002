packages: [curl]
steps:
  - role: {modules: [firewall, node-exporter], node-exporter: {settings: &port {web.listen-address: ":9200"}}}
    says: ["set node-exporter.address to '{node}:9200'", "set firewall.open.node-exporter.ports to !replace [9200]"]
  - role:
      modules: [firewall, node-exporter]
      node-exporter: {address: "{node}:9200", settings: *port}
      firewall: {open: {node-exporter: {ports: !replace [9200]}}}
      prometheus: {address: 0.0.0.0/0}
    hides: [set node-exporter]
    holds: {outside: 'curl -fsS --retry 5 --retry-all-errors -o /dev/null "http://$ADDRESS:9200/metrics"'}
  - role: {modules: [firewall, node-exporter], node-exporter: {settings: {web.listen-address: ":91"}}, firewall: {open: {node-exporter: {ports: [9200]}}}, prometheus: {address: 0.0.0.0/0}}
    exit: 1
    says: [may not listen on port 91]
