description: Host metrics, such as load, memory and disks, for prometheus to collect
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
vars:
  lost_limits: |
    file=/etc/default/prometheus-node-exporter setting=node-exporter.settings declared={{ settings | keys | join(" ") | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "suil/lost-options.sh" +%}
  listen: "{{ [settings.get('web.listen-address')] | lines or ':9100' }}"
  port: "{{ listen | split(':') | last }}"
resources:
  - risk: the apply will stop before it replaces the options of node-exporter
    command: "{{ lost_limits }}"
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
    that: (settings | json) is not secret
    message: every user of the host sees the options in the list of processes
    optional: yes
  - assert: node-exporter listens on its port
    unit: prometheus-node-exporter
    listens: "{{ port }}"
  # On the loopback address, it is behind a proxy.
  - when: port != "9100" and listen is not match('127[.]|localhost|.::1')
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
  # Debian's build leaves out these folders.
  - assert: node-exporter measures the disks below /mnt and /media
    when: not (settings | keys | select("search", "filesystem") | list)
    command: "! grep -E '^/dev/[^ ]+ /(mnt|media)(/[^ ]*)? (ext[234]|xfs|btrfs) rw' /proc/mounts | cut -d ' ' -f 2 | grep ."
    message: >-
      no alert tells you when it is full; set node-exporter.settings:
      {collector.filesystem.mount-points-exclude: '^/(dev|proc|run|sys|var/lib/(docker|containers)/.+)($|/)'}
    optional: yes
