packages: [curl]
pasts: [exporter-by-hand]
works: curl -fsS --retry 10 --retry-all-errors --retry-delay 1 http://127.0.0.1:9101/ | grep 'by hand'
steps:
  - role: {modules: [node-exporter, prometheus]}
    holds: |
      get() { curl -fsS --retry 30 --retry-all-errors --retry-delay 1 "$1"; }
      get http://127.0.0.1:9100/metrics | grep -c ^node_load1
      get http://127.0.0.1:9090/api/v1/status/flags | grep -c '"storage.tsdb.retention.time":"30d"'
  - role: {modules: [node-exporter, prometheus], node-exporter: {settings: {web.listen-address: ":9101"}}}
    exit: 1
    says: [address already in use, rolled back]
  - role: {modules: [node-exporter, prometheus], prometheus: {retention: 60d, listen: "127.0.0.1:9101"}}
    exit: 1
    says: [address already in use, rolled back]
  - role: {modules: [node-exporter, prometheus], prometheus: {settings: {global: {query_log_file: /missing/queries}}}}
    exit: 1
    says: [/missing/queries, rolled back]
