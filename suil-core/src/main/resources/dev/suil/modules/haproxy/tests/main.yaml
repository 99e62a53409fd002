web sites with TLS, and a database:
  config: &example
    frontends:
      www: {tls: yes, backend: web, hosts: {shop.example.com: shop}}
      database: {port: 5432, backend: database}
    certificates:
      www.example.com: {certificate: a certificate, key: a key}
    backends:
      web:
        servers: [web-01 192.0.2.1:80, web-02 192.0.2.2:80]
        check: http://www.example.com/health
      shop: {servers: ["192.0.2.3:8080"], settings: {balance: leastconn}}
      database: {mode: tcp, servers: [db-01 192.0.2.3:5432, db-02 192.0.2.4:5432 backup]}

a frontend that takes the visitor's address from a CDN passes that one on:
  config:
    frontends: {www: {backend: web, settings: {http-request: set-src hdr(CF-Connecting-IP)}}}
    backends: {web: {servers: ["192.0.2.1:80"]}}

an applied host stays as it is:
  config: *example
  state: applied
  want: nothing

a removed frontend closes its port:
  config:
    frontends: {database: {port: 5432, absent: yes}}
  state:
    from: applied
    file: {/etc/suil/firewall/haproxy-database.nft: {content: tcp dport 5432 accept}}
  want:
    changes: [firewall haproxy-database]

mistakes are refused:
  config:
    frontends: {www: {backends: web}}
    backends: {web: {check: /health}}
  want:
    problems: [unknown key 'backends', haproxy.backends.web.check]
