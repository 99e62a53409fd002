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
        prometheus: {address: 0.0.0.0/0}
        node-exporter:
          settings:
            web.listen-address: ":9200"
            collector.textfile.directory: !ENC[YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAvL0FqMk5CNFhxUkhNYStnQjFNemI1SktqZm9la3pOVXVId3AxamVCRnprCisyV3pJWG1KQThvdFVpOGdxR0daVzBQeUtHM3FTaHhtSVJEUE1TcnlvM1kKLS0tIG9PWnFtQ2NTcTVrNFB2ZXhzaXBHc2k5VkkzTllDR3FqN1BKcjFQbFdnd3cKXFxRUW5aEx3AUDx2gsteE+Tunmy6KwVMlvV5uA92xar4l0y0]
    plan: [node-exporter.settings.collector.textfile.directory is a secret]
    exit: 1
    says: [nothing was changed]
  # The host has the option already.
  - before: sed -i 's|^--web.listen-address=.*|& --collector.textfile.directory=/tmp|' /etc/default/prometheus-node-exporter
    says: [no option of node-exporter is a secret]
