description: A load balancer for web sites and other services, with health checks of its servers
resources:
  - package: [haproxy, socat]
  # A name of a server may be unknown while the host starts.
  - directory: /etc/systemd/system/haproxy.service.d
  - file: /etc/systemd/system/haproxy.service.d/restart.conf
    content: |
      [Service]
      RestartSec=5
    notify: reload haproxy

  - directory: /etc/haproxy/tls
    mode: "0700"
    purge: yes
    notify: reload haproxy
  - each: certificates
    when: not item.absent
    file: "/etc/haproxy/tls/{{ key }}.pem"
    content: |
      {{ item.certificate | trim }}
      {{ item.key | trim }}
    mode: "0600"
    notify: reload haproxy

  - file: /etc/haproxy/haproxy.cfg
    template: haproxy.cfg
    mode: "0640"
    validate: haproxy -c -q -f %s
    notify: reload haproxy
  - service: haproxy
    running: yes
    enabled: yes

  - each: frontends
    firewall: "haproxy-{{ key }}"
    ports: "{{ item.port | default(item.tls ? [80, 443] : 80) }}"
    absent: "{{ item.absent }}"
