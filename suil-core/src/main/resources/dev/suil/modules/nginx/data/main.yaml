nginx:
  drop: []
  ports: {http: 80, https: 443}
  trusted_proxies: []
  acme: {directory: letsencrypt}

  limits:
    limit_conn: default 1000
    large_client_header_buffers: 4 8k
    client_max_body_size: 10m
    client_body_buffer_size: 16k

  # A site leaves out Strict-Transport-Security without TLS, and Content-Security-Policy if an application answers.
  headers:
    X-Frame-Options: SAMEORIGIN
    X-Content-Type-Options: nosniff
    X-XSS-Protection: 1; mode=block
    Content-Security-Policy: script-src 'self'; object-src 'self'
    Strict-Transport-Security: max-age=15768000

  settings:
    user: www-data
    worker_processes: auto
    worker_rlimit_nofile: 16384
    error_log: /var/log/nginx/error.log
    events: {worker_connections: 4096}
    http:
      access_log: /var/log/nginx/access.log
      default_type: application/octet-stream
      server_tokens: off
      server_names_hash_bucket_size: 128
      sendfile: on
      tcp_nopush: on
      gzip: on
      gzip_vary: on
      gzip_types: text/css text/plain application/javascript application/json image/svg+xml

      # The sizes of requests keep nginx's defaults, on which sites of other packages count.
      client_header_buffer_size: 1k
      client_body_timeout: 10
      client_header_timeout: 10
      send_timeout: 10
      keepalive_timeout: 5 5
      limit_conn_zone: $binary_remote_addr zone=default:10m

      ssl_protocols: TLSv1.2 TLSv1.3
      ssl_ciphers: "'ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-RSA-AES256-GCM-SHA384:ECDHE-ECDSA-CHACHA20-POLY1305:\
        ECDHE-RSA-CHACHA20-POLY1305:ECDHE-ECDSA-AES128-GCM-SHA256:ECDHE-RSA-AES128-GCM-SHA256:\
        ECDHE-ECDSA-AES256-SHA384:ECDHE-RSA-AES256-SHA384:ECDHE-ECDSA-AES128-SHA256:ECDHE-RSA-AES128-SHA256'"
      ssl_prefer_server_ciphers: on
      ssl_dhparam: /etc/nginx/dh4096.pem
      ssl_session_cache: shared:tls:10m
      ssl_session_tickets: off

      proxy_connect_timeout: 5
      proxy_http_version: "1.1"
      proxy_set_header:
        - Host $host
        - X-Real-IP $remote_addr
        - X-Forwarded-For $proxy_add_x_forwarded_for
        - X-Forwarded-Proto $scheme
        - Upgrade $http_upgrade
        - Connection $connection_upgrade

firewall:
  open:
    nginx:
      ports:
        - !LOOKUP {field: nginx.ports.http, self: only}
        - !LOOKUP {field: nginx.ports.https, self: only}
