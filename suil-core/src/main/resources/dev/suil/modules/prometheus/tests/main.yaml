two hosts, a job and an alert:
  config:
    hosts: !replace
      - "web-01.example.com web {node}"
      - "db-01.example.com db 192.0.2.7:9200"
    jobs:
      shop: {targets: ["shop.example.com:8080"], metrics_path: /shop/metrics}
    alerts:
      ShopDown: {expr: 'shop_up == 0', for: 1m, labels: {severity: critical, team: shop}, summary: "The shop on {instance} is down"}
      MemoryAlmostFull: {absent: yes}
    options:
      web.external-url: https://example.com/prometheus
      web.enable-admin-api: yes

an applied host stays as it is:
  config: {hosts: !replace ["web-01.example.com web {node}"]}
  state: applied
  want: nothing

a job belongs in jobs:
  config: {hosts: !replace [], settings: {scrape_configs: []}}
  want:
    problems: [prometheus.settings.scrape_configs]
