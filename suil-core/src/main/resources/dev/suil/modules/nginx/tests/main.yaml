files, an application on two servers, and a redirect:
  config: &example
    sites:
      www.example.com: {root: /srv/www, owner: ann, tls: acme}
      shop.example.com: {proxy: [192.0.2.1:8080, 192.0.2.2:8080], tls: acme}
      example.com: {redirect: "https://www.example.com/", tls: acme}

an applied host stays as it is:
  config: *example
  state: applied
  want: nothing

other ports, a certificate from the data, and settings of a site, on Debian 13:
  os: debian/13
  config:
    ports: {http: 8080, https: 8443}
    sites:
      wiki.example.com:
        names: [docs.example.com]
        root: /srv/wiki/public
        proxy: unix:/run/wiki.sock
        tls: {certificate: a certificate, key: a key}
        headers: {Strict-Transport-Security: no, Content-Security-Policy: default-src 'self'}
        settings: {client_max_body_size: 1g, location /assets/: {expires: 1d}}

a removed site takes its key with it:
  config:
    sites: {www.example.com: {absent: yes, tls: {certificate: a certificate, key: a key}}}
  state:
    from: applied
    file: {/etc/nginx/tls/www.example.com.key: {content: a key}}
  want:
    changes: [file /etc/nginx/tls/www.example.com.key]

mistakes are refused:
  config:
    sites:
      www.example.com: {owner: ann, tls: letsencrypt}
      shop.example.com: {proxi: 192.0.2.1}
  want:
    problems: [must be acme, "'root' is missing", unknown key 'proxi']

paths with their own application and passwords:
  config:
    sites:
      shop.example.com:
        proxy: 127.0.0.1:8080
        paths:
          /api/: {proxy: 127.0.0.1:9000, settings: {proxy_set_header: X-Api 1}}
          /admin/: {users: {ann: only for this test}, realm: Staff only}
          /admin/health: {public: yes}

the Red Hat family has another user:
  os: redhat/9
  config:
    sites: {www.example.com: {proxy: "127.0.0.1:8080"}}

Debian testing has no number, and is newer than Debian 13:
  os: debian/forky
  config:
    sites: {}
