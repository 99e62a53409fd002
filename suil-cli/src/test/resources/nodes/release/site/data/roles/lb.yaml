modules: [haproxy]
haproxy:
  frontends: {shop: {backend: shop}}
  backends:
    shop:
      servers: !LOOKUP {role: web, field: deployment.ssh_host, format: "{node} {value}:9000"}
