# Two servers answer with their port.
packages: [curl, python3-minimal]
before: |
  echo 127.0.0.1 shop.example.com >>/etc/hosts
  cat >/root/shop.py <<'END'
  import socket, sys
  server = socket.create_server(("127.0.0.1", int(sys.argv[1])))
  while True:
      client, _ = server.accept()
      request = client.recv(10000)
      client.sendall(b"HTTP/1.0 200 OK\r\n\r\nport " + sys.argv[1].encode() + b"\n" + request)
      client.close()
  END
  for port in 8081 8082; do systemd-run -q --unit shop-$port python3 /root/shop.py $port; done
data:
  haproxy:
    frontends:
      www: {tls: yes, backend: web}
      database: {port: 5432, backend: database}
    backends:
      web:
        servers: !LOOKUP {field: shop.ports, self: only, format: "shop-{value} 127.0.0.1:{value}"}
        check: http://shop.example.com/health
      database: {mode: tcp, servers: ["127.0.0.1:8081"]}
    certificates:
      shop.example.com:
        certificate: |
          -----BEGIN CERTIFICATE-----
          MIIBqjCCAVCgAwIBAgIUIwjsMvdUIr8bjjsQU7xWS+Pz8E0wCgYIKoZIzj0EAwIw
          GzEZMBcGA1UEAwwQc2hvcC5leGFtcGxlLmNvbTAgFw0yNjEyMjIwODA2MTFaGA8y
          MTI2MTEyODA4MDYxMVowGzEZMBcGA1UEAwwQc2hvcC5leGFtcGxlLmNvbTBZMBMG
          ByqGSM49AgEGCCqGSM49AwEHA0IABLBJQDgH/vYqJLCaZcMobAxqW/i3pZWc/VMb
          WNC6QTChNT2iMI3Rs0B+dpZY7gpRcAb/hqR+gxqfztx2Wit54JWjcDBuMB0GA1Ud
          DgQWBBT4tTVlIxM/D/4wNUK+ntfRJVtK0jAfBgNVHSMEGDAWgBT4tTVlIxM/D/4w
          NUK+ntfRJVtK0jAPBgNVHRMBAf8EBTADAQH/MBsGA1UdEQQUMBKCEHNob3AuZXhh
          bXBsZS5jb20wCgYIKoZIzj0EAwIDSAAwRQIhAMbXGocA5F0FWZbaX9JkkI6QVlK5
          wpcL7d66xGFiuaj7AiBOkiYn64SVe+6gaBavlUj8sholsIvTjDjGJchXf9EeTg==
          -----END CERTIFICATE-----
        # Only for this test
        key: |
          -----BEGIN PRIVATE KEY-----
          MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg6YUtVy4TYp/TcLuv
          VYngXoIbbz2MUWaiuxVTI8LTaP+hRANCAASwSUA4B/72KiSwmmXDKGwMalv4t6WV
          nP1TG1jQukEwoTU9ojCN0bNAfnaWWO4KUXAG/4akfoMan87cdloreeCV
          -----END PRIVATE KEY-----
  shop: {ports: [8081, 8082]}
works: |
  shop() { curl -fsS --cacert /root/authority.pem "$@" https://shop.example.com/; }
  openssl x509 -in /etc/haproxy/tls/shop.example.com.pem >/root/authority.pem
  for again in 1 2; do shop; done >/root/answer
  grep 'port 8081' /root/answer
  grep 'port 8082' /root/answer
  grep -i 'x-forwarded-proto: https' /root/answer
  curl -sSI http://shop.example.com/news | grep -i '^location: https://shop.example.com/news'
  curl -fsS http://localhost:5432/ | grep 'port 8081'

  # Only the host itself sees the statistics.
  curl -fsS http://127.0.0.1:8404/metrics | grep -E 'haproxy_server_status.proxy="web",server="shop-8082"(,state="UP")?. 1'
  test "$(curl -s -o /dev/null -w '%{http_code}' "http://$(hostname -I | cut -d ' ' -f 1):8404/" || :)" = 000

  # No request fails while haproxy reads its configuration again. 2.2 can close a connection that is new at that moment.
  reloads=3
  { for again in $(seq 100); do shop || :; done | grep -c ^port >/root/answers; } &
  for again in $(seq $reloads); do systemctl reload haproxy; done
  wait
  if haproxy -v | grep 'version 2[.]2[.]'; then lost=$reloads; else lost=0; fi
  test "$(cat /root/answers)" -ge $((100 - lost))

  # None fails after a server has stopped, also before its check notices. One that the server was answering would.
  systemctl stop shop-8082
  test "$(for again in $(seq 10); do shop; done | grep -c '^port 8081')" = 10
change:
  haproxy:
    frontends:
      www: {backend: web, settings: {http-request: [del-header Forwarded, del-header X-Forwarded-Host]}}
      database: {port: 5433, backend: database}
    backends:
      web: {servers: ["127.0.0.1:8081"]}
      database: {mode: tcp, servers: ["127.0.0.1:8081"]}
then: |
  curl -fsS http://shop.example.com/ | grep 'port 8081'
  curl -fsS -H 'Forwarded: for=forged' -H 'X-Forwarded-Host: forged' -H 'X-Own: kept' http://shop.example.com/ >/root/answer
  test "$(grep -o -e forged -e kept /root/answer)" = kept
  test ! -e /etc/haproxy/tls/shop.example.com.pem
  curl -fsS http://localhost:5433/ | grep 'port 8081'
  test "$(curl -s -o /dev/null -w '%{http_code}' http://localhost:5432/ || :)" = 000
service: haproxy
left: [package haproxy, file /etc/haproxy/haproxy.cfg]
