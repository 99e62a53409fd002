packages: [curl]
pasts: [haproxy-by-hand, web-port-in-use]
works: curl -fsS http://127.0.0.1:9000/ | grep legacy
steps:
  - role:
      modules: [haproxy]
      haproxy:
        frontends: &frontends {www: {tls: yes, backend: web}}
        backends: &backends
          web: {servers: ["127.0.0.1:8080"], check: "http://shop.example.com/it's#up"}
          admin: {settings: {stats auth: "admin:pass # for the office"}}
        certificates: &certificates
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
            key: &key |
              -----BEGIN PRIVATE KEY-----
              MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg6YUtVy4TYp/TcLuv
              VYngXoIbbz2MUWaiuxVTI8LTaP+hRANCAASwSUA4B/72KiSwmmXDKGwMalv4t6WV
              nP1TG1jQukEwoTU9ojCN0bNAfnaWWO4KUXAG/4akfoMan87cdloreeCV
              -----END PRIVATE KEY-----
    plan: ["frontend legacy (:9000)"]
    says: ["backend admin: stats"]
    works: curl -fsS http://127.0.0.1:8080/ | grep squatter
    # The first health check may come before the server has started.
    holds: curl -fsSk --retry 9 --retry-delay 1 https://127.0.0.1/ | grep squatter
  - role:
      modules: [haproxy]
      haproxy:
        frontends: {www: {port: 8080, backend: web}}
        backends: *backends
    exit: 1
    says: [Address already in use]
  # The certificate goes, but a frontend needs it.
  - role:
      modules: [haproxy]
      haproxy: {frontends: *frontends, backends: *backends}
    exit: 1
  # A new certificate with the old key.
  - role:
      modules: [haproxy]
      haproxy:
        frontends: {www: {tls: yes, backend: web, settings: {maxconn: 99}}}
        backends: *backends
        certificates:
          shop.example.com:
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
  - role:
      modules: [haproxy]
      haproxy:
        frontends: *frontends
        backends: *backends
        certificates:
          shop.example.com:
            certificate: |
              -----BEGIN CERTIFICATE-----
              MIIBMTCB1wIUYMuVBZX36dpDa+ArYsCa4MzBVykwCgYIKoZIzj0EAwIwGzEZMBcG
              A1UEAwwQc2hvcC5leGFtcGxlLmNvbTAeFw0yNzAxMDkxNjI0MTdaFw0yNzAxMDgx
              NjI0MTdaMBsxGTAXBgNVBAMMEHNob3AuZXhhbXBsZS5jb20wWTATBgcqhkjOPQIB
              BggqhkjOPQMBBwNCAASwSUA4B/72KiSwmmXDKGwMalv4t6WVnP1TG1jQukEwoTU9
              ojCN0bNAfnaWWO4KUXAG/4akfoMan87cdloreeCVMAoGCCqGSM49BAMCA0kAMEYC
              IQD5qXkkYW+f90xLO1pFcrZG2B/pZDfz57G0v2pDNDZcfAIhAJi/lHzyO47qhoGT
              PTcpyCeRfFbsySxPM9aW25oYnWqt
              -----END CERTIFICATE-----
            key: *key
    plan: [haproxy.certificates.shop.example.com expired on]
    exit: 1
  # The password would be "pa".
  - role:
      modules: [haproxy]
      haproxy:
        frontends: *frontends
        backends: {<<: *backends, admin: {settings: {stats auth: "admin:pa#ss"}}}
        certificates: *certificates
    exit: 1
    says: ["backend admin: haproxy reads the rest of stats"]
