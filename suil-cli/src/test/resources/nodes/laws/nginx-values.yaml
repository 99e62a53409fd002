# The site on port 8081 plays the application: it answers with the headers that it gets.
packages: [curl, nginx]
steps:
  - before: |
      mkdir -p '/srv/my site/assets'
      echo style >'/srv/my site/assets/a.css'
      echo 'ann:{PLAIN}word' >/etc/nginx/staff
      chmod -R a+rX /etc/nginx/staff /srv
      echo 'server { listen 8081; add_header X-App 1; return 200 "$uri|$http_host|$http_x_real_ip|$http_x_forwarded_proto|$http_x_own\n"; }' \
        >/etc/nginx/conf.d/app.conf
    role:
      modules: [nginx]
      nginx:
        settings: {http: {add_header: X-Everywhere 1}}
        sites:
          app.example.com:
            proxy: 127.0.0.1:8081
            settings:
              proxy_set_header: X-Own site
              location /admin: {auth_basic: '"Staff only"', auth_basic_user_file: /etc/nginx/staff}
              location /api: {proxy_set_header: [X-Own api, host other], add_header: X-Api 1}
              location = /gone: {return: 410}
          www.example.com:
            root: /srv/my site
            proxy: 127.0.0.1:8081
            headers:
              X-XSS-Protection: "0"
              X-DNS-Prefetch-Control: "off"
              X-Frame-Options: no
              Clear-Site-Data: '"cache"'
              Permissions-Policy: geolocation=(self "https://maps.example.com")
              X-Path: C:\new\table
              X-Price: $5 at $host, in US$
            settings:
              location /assets/: {proxy_set_header: X-Own assets}
          shop.example.com:
            redirect: https://www.example.com
            tls:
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
              key: &key |
                -----BEGIN PRIVATE KEY-----
                MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg6YUtVy4TYp/TcLuv
                VYngXoIbbz2MUWaiuxVTI8LTaP+hRANCAASwSUA4B/72KiSwmmXDKGwMalv4t6WV
                nP1TG1jQukEwoTU9ojCN0bNAfnaWWO4KUXAG/4akfoMan87cdloreeCV
                -----END PRIVATE KEY-----
    holds: |
      get() { site=$1 path=$2; shift 2; curl -sS -H "Host: $site.example.com" -H 'X-Real-IP: forged' "$@" "http://127.0.0.1$path"; }
      get app / | grep -xF '/|app.example.com|127.0.0.1|http|site'
      get app /admin -I | grep 'HTTP/1.1 401'
      get app /admin -u ann:word | grep -xF '/admin|app.example.com|127.0.0.1|http|site'
      get app /api | grep -xF '/api|other|127.0.0.1|http|api'
      test "$(get app /api -I | grep -c -e ^X-Api -e ^X-Frame-Options -e ^X-Everywhere)" = 3
      get app /gone -I | grep 'HTTP/1.1 410'
      get www /assets/a.css | grep -x style
      get www /assets/b.css | grep -xF '/assets/b.css|www.example.com|127.0.0.1|http|assets'
      get www / -I | tr -d '\r' >/root/headers
      for header in 'X-XSS-Protection: 0' 'X-DNS-Prefetch-Control: off' 'Clear-Site-Data: "cache"' 'X-Path: C:\new\table' \
        'Permissions-Policy: geolocation=(self "https://maps.example.com")' 'X-Price: $5 at www.example.com, in US$'; do
        grep -xF "$header" /root/headers
      done
      ! grep X-Frame-Options /root/headers || exit 1
      curl -fsS --cacert /etc/nginx/tls/shop.example.com.crt --resolve shop.example.com:443:127.0.0.1 https://shop.example.com/
  # A new certificate with the old key. nginx accepts this if their algorithms differ, and then fails each handshake.
  - role:
      modules: [nginx]
      nginx:
        sites:
          shop.example.com:
            tls:
              certificate: |
                -----BEGIN CERTIFICATE-----
                MIIBTDCB/6ADAgECAhQS6frzDP577pQ6cK75k/WZcbnSiDAFBgMrZXAwGzEZMBcG
                A1UEAwwQc2hvcC5leGFtcGxlLmNvbTAgFw0yNjEyMjUxODM1MDVaGA8yMTI2MTIw
                MTE4MzUwNVowGzEZMBcGA1UEAwwQc2hvcC5leGFtcGxlLmNvbTAqMAUGAytlcAMh
                ANxs3loDbkku4TEaLC949b/uL96sjS3oWwCJVgYh+1Aro1MwUTAdBgNVHQ4EFgQU
                xRunKdyexuTycRx4EFfIz2DCCTcwHwYDVR0jBBgwFoAUxRunKdyexuTycRx4EFfI
                z2DCCTcwDwYDVR0TAQH/BAUwAwEB/zAFBgMrZXADQQCnfeq6GO7UW7+nT1bF30+8
                DoNF0649QGyEogMWrt5a5B4b655WOFD1FQFROVzYVJjDijBoUA9V7iDHcE3DBlQD
                -----END CERTIFICATE-----
              key: *key
    exit: 1
    says: [the key does not belong to the certificate]
