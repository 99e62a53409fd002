before_example: |
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -days 30 -keyout /etc/ssl/private/a -out /etc/ssl/site.pem
steps:
  - resources:
      - certificate: /srv/types/certificate/site.pem
        self_signed: [www.example.com, 192.0.2.1]
        key: /srv/types/certificate/site.key
        days: 20
        valid_days: 90
        owner: root
        group: adm
        mode: "0640"
      - certificate: /srv/types/certificate/site.pem.copy
        days: 89
    before: |
      cd /srv/types/certificate
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -days 90 -keyout a -out site.pem.copy 2>/dev/null
    state: |
      cd /srv/types/certificate
      stat -c '%a %U %G %n' site.*
      openssl x509 -in site.pem -noout -checkend $((89 * 86400))
      openssl x509 -in site.pem -noout -ext subjectAltName | tail -n 1
    expected: |
      640 root adm site.key
      644 root root site.pem
      644 root root site.pem.copy
      Certificate will not expire
          DNS:www.example.com, IP Address:192.0.2.1
  - before: |
      cd /srv/types/certificate
      openssl req -x509 -key site.key -subj /CN=a -days 10 -out site.pem
      chmod 600 site.key
    resources:
      - certificate: /srv/types/certificate/site.pem
        self_signed: www.example.com
        key: /srv/types/certificate/site.key
        mode: "0640"
    state: |
      cd /srv/types/certificate
      stat -c '%a %U %G %n' site.key
      openssl x509 -in site.pem -noout -ext subjectAltName | tail -n 1
    expected: |
      640 root adm site.key
          DNS:www.example.com
