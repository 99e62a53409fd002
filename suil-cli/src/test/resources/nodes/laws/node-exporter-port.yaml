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
  - files:
      # Only for this test
      .env: SUIL_AGE_KEY=AGE-SECRET-KEY-1AYC4SF4AKP2FV7J40GXSCA4UF5MRJEW743GUCXDR7LX480EQJVSQWKGNSR
      data/roles/server.yaml: |
        modules: [node-exporter]
        node-exporter:
          settings:
            web.listen-address: ":9200"
            collector.textfile.directory: !ENC[YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAxYXpKa1ZrOHRRbWNBSjZ4cUpGTW83WmlJNVgzRnFCNmloNnZJTU1qREF3Cm9OY2pSWTUxbTNlWmt1Z2szVitvT0U5bmFxTENHWmQwRm5KN25IZ0kwUHMKLS0tIEpabnRhNXgrVVpRS2VyQ3R3TE5tTFdZNUxNbWhvV3FPNW1oSGlGOWNaUVkKrO6d5SDDTPjRJJdzH9IAjvjiF48W8W1RSLweUGv7Hmglu9qD2p6IjkwFR9BNFCWxYBNQsdSMt6KQFoDx]
    plan: [node-exporter.settings.collector.textfile.directory is a secret]
    exit: 1
    says: [nothing was changed]
  # The host has the option already.
  - before: sed -i 's|^--web.listen-address=.*|& --collector.textfile.directory=/tmp|' /etc/default/prometheus-node-exporter
    says: [no option of node-exporter is a secret]
