modules: [haproxy]
haproxy:
  frontends:
    www: {tls: yes, backend: web}
  backends:
    web:
      servers: !LOOKUP {field: nginx.ports.http, format: "{node} {node}:{value}"}
      check: http://shop.example.com/health
