description: A load balancer for web sites and other services, with health checks of its servers
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
vars:
  ports: >-
    8404{% for frontend in frontends.values() if not frontend.absent %}
    {{ frontend.port | default(443 if frontend.tls else 80) }}{% endfor %}
  # Servers with a name in place of an address, unless the data says how to resolve them.
  named: >-
    {% for backend in backends.values() if not backend.absent %}{% for server in backend.servers %}
    {{ "yes" if server.split()[:2] | last | default("") is match("[^:/@]*[A-Za-z][^:/@]*(:[+-]?[0-9]+)?$") }}
    {% endfor %}{% endfor %}
  has_names: '{{ named is not empty and "init-addr" not in settings.defaults | json }}'
  start_without_names: default-server init-addr last,libc,none
resources:
  - risk: haproxy.cfg is replaced. These frontends stop working, unless they are in the data too
    command: |
      {% include "suil/wrote.sh" +%}
      {% include "other-frontends.sh" +%}
  # A secret certificate, or a host without openssl, leaves this to the check of the file.
  - each: certificates
    when: not item.absent and item.certificate is not secret
    risk: "clients would refuse the certificate {{ key }}"
    command: |
      {% include "suil/refuse.sh" +%}
      {% include "suil/certificate-dates.sh" +%}
      new={{ item.certificate | regex_search("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----") | default("", true) | sh }}
      suil_wrong_dates {{ ["/etc/haproxy/tls/" ~ key ~ ".pem", "haproxy.certificates." ~ key] | sh }} | suil_refuse
  - package: [haproxy, socat]
  - package: iproute2
  - {package: openssl, when: certificates}
  # A name of a server may be unknown while the host starts.
  - directory: /etc/systemd/system/haproxy.service.d
  - file: /etc/systemd/system/haproxy.service.d/restart.conf
    content: |
      [Service]
      RestartSec=5
    notify: reload haproxy

  # A name that does not resolve must not stop the other servers. haproxy itself never asks for it again.
  - when: has_names
    mode: "0644"
    resources:
      - file: /usr/local/lib/haproxy-await-names
        source: haproxy-await-names
        mode: "0755"
      - file: /etc/systemd/system/haproxy.service.d/await-names.conf
        content: |
          [Service]
          {% for event in ["ExecStartPost", "ExecReload"] %}
          {{ event }}=-/usr/bin/systemd-run -q --collect --unit haproxy-await-names /usr/local/lib/haproxy-await-names
          {% endfor %}

  - directory: /etc/haproxy/tls
    mode: "0700"
    purge: yes
    notify: reload haproxy
  - each: certificates
    when: not item.absent
    file: "/etc/haproxy/tls/{{ key }}.pem"
    content: |
      #jinja2: keep_trailing_newline: True
      {{ item.certificate | trim }}
      {{ item.key | trim }}
    mode: "0600"
    validate: |
      {% include "suil/certificate-dates.sh" +%}
      new=$(cat %s)
      ! suil_wrong_dates {{ ["/etc/haproxy/tls/" ~ key ~ ".pem", "haproxy.certificates." ~ key] | sh }} | grep . >&2 || exit 1
      exec <%s
      {% include "suil/key-matches.sh" +%}
    notify: reload haproxy

  - file: /etc/haproxy/haproxy.cfg
    template: haproxy.cfg
    mode: "0640"
    validate: |-
      new=%s
      {% include "cut-words.sh" +%}
      {% if has_names %}
      strict=$(mktemp) && trap 'rm "$strict"' EXIT
      sed 's/^    {{ start_without_names }}$//' %s >"$strict" && haproxy -c -f "$strict"
      {%- else %}
      haproxy -c -f %s
      {%- endif %}
    notify: reload haproxy
  - service: haproxy
    running: yes
    enabled: yes
  - assert: haproxy listens on its ports
    unit: haproxy
    listens: "{{ ports | split }}"
  - assert: haproxy reads each setting to its end
    command: "{% include 'cut-lines.sh' %}\n"
    message: "haproxy reads the rest of the line after # as a comment; write \\# or put the word in quotes"
    optional: yes

  - each: frontends
    firewall: "haproxy-{{ key }}"
    ports: "{{ item.port | default([80, 443] if item.tls else 80) }}"
    absent: "{{ item.absent }}"
