description: Host metrics, such as load, memory and disks, for prometheus to collect
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
vars:
  lost_limits: |
    file=/etc/default/prometheus-node-exporter setting=node-exporter.settings declared={{ settings | keys | join(" ") | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "suil/lost-options.sh" +%}
  listen: "{{ [settings.get('web.listen-address')] | lines or ':9100' }}"
  port: "{{ listen | split(':') | last }}"
  # On the loopback address, it is behind a proxy.
  is_local: "{{ listen is match('127[.]|localhost|.::1') }}"
  table: suil_node_exporter
  admitted: "{{ clients }}"
  admitted_ports: "{{ [port] }}"
  guarded: "{{ not (firewall or is_local or '0.0.0.0/0' in clients) }}"
  secret_names: "{% for name, value in settings.items() if value is secret %}{{ name }} {% endfor %}"
  secret_options: |
    file=/etc/default/prometheus-node-exporter setting=node-exporter.settings names={{ secret_names | sh }}
    {% include "suil/secret-options.sh" +%}
resources:
  - risk: node-exporter would show a secret
    when: secret_names
    command: |
      {% include "suil/refuse.sh" +%}
      known=no sh -c {{ secret_options | sh }} | suil_refuse
  - risk: node-exporter would lose an option that limits access
    command: |
      {% include "suil/refuse.sh" +%}
      sh -c {{ lost_limits | sh }} | suil_refuse
  - each: scrapers
    when: not is_local and (item | split | first) != node.name and (item | split | last) not in clients
    assert: the address of {{ item | split | first }} is known
    that: no
    message: >-
      only its Prometheus may read the metrics, and '{{ item | split | last }}' is no IP address: set prometheus.address of
      that node to the one from which it connects, or to '!LOOKUP {fact: host.ipv4.address, self: only}'
  # The program checks no addresses. Without the module firewall, a table of its own keeps strangers from its port.
  - when: guarded
    resources:
      - package: nftables
      - directory: /etc/systemd/system/prometheus-node-exporter.service.d
      - directory: /etc/systemd/system/nftables.service.d
  - file: /etc/systemd/system/prometheus-node-exporter.service.d/suil-clients.nft
    absent: "{{ not guarded }}"
    mode: "0644"
    content: "{% include 'suil/admit.nft' +%}\n"
    validate: nft -c -f %s
    notify: admit the clients of node-exporter
  - file: /etc/systemd/system/prometheus-node-exporter.service.d/suil-clients.conf
    absent: "{{ not guarded }}"
    mode: "0644"
    content: |
      [Service]
      ExecStartPre=+/usr/sbin/nft -f /etc/systemd/system/prometheus-node-exporter.service.d/suil-clients.nft
      ExecStopPost=-+/usr/sbin/nft delete table inet suil_node_exporter
  # This service removes all tables.
  - file: /etc/systemd/system/nftables.service.d/suil-node-exporter.conf
    absent: "{{ not guarded }}"
    mode: "0644"
    content: |
      [Service]
      {% for step in ["ExecStartPost", "ExecReload", "ExecStopPost"] %}
      {{ step }}=-/usr/sbin/nft -f /etc/systemd/system/prometheus-node-exporter.service.d/suil-clients.nft
      {% endfor %}
  - when: guarded
    command: nft -f /etc/systemd/system/prometheus-node-exporter.service.d/suil-clients.nft
    name: keep strangers from prometheus-node-exporter
    unless: nft list table inet suil_node_exporter
  # Debian recommends 50 more packages, with Python and a service that fails on hosts without such hardware.
  - file: /etc/apt/preferences.d/prometheus-node-exporter
    content: |
      Package: prometheus-node-exporter-collectors
      Pin: release *
      Pin-Priority: -1
    absent: "{{ collectors }}"
  - package: prometheus-node-exporter
  - package: prometheus-node-exporter-collectors
    when: collectors
  - file: /etc/default/prometheus-node-exporter
    template: defaults
    mode: "0644"
    validate: |
      ! sh -c {{ lost_limits | sh }} | grep . >&2 || exit 1
      {% if port | int(0) < 1024 %}
      {% include "suil/service-checks.sh" +%}
      suil_can_listen prometheus-node-exporter {{ port | sh }} || exit
      {% endif %}
      test -f %s
    notify: restart prometheus-node-exporter
  - service: prometheus-node-exporter
    running: yes
    enabled: yes
  - assert: no option of node-exporter is a secret
    when: secret_names
    command: "! known=yes sh -c {{ secret_options | sh }} | grep ."
    optional: yes
  - assert: node-exporter listens on its port
    unit: prometheus-node-exporter
    listens: "{{ port }}"
  - when: port != "9100" and not is_local
    optional: yes
    resources:
      - assert: prometheus asks node-exporter at its port
        that: (address | split(":") | last) == port
        message: "set node-exporter.address to '{{ address | regex_replace(':[0-9]+$', '') }}:{{ port }}'"
      - assert: the firewall opens the port of node-exporter
        command: |
          cd /etc/suil/firewall 2>/dev/null && [ -e node-exporter.nft ] || exit 0
          grep -qw {{ port | sh }} ./*.nft
        message: "set firewall.open.node-exporter.ports to !replace [{{ port }}]"

handlers:
  admit the clients of node-exporter:
    command: |
      file=/etc/systemd/system/prometheus-node-exporter.service.d/suil-clients.nft
      if [ -e $file ]; then nft -f $file; else nft delete table inet suil_node_exporter 2>/dev/null || :; fi
