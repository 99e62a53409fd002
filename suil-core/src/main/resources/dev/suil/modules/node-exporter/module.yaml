description: Host metrics, such as load, memory and disks, for prometheus to collect
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
vars:
  lost_limits: |
    file=/etc/default/prometheus-node-exporter setting=node-exporter.settings declared={{ settings | keys | join(" ") | sh }}
    {% include "suil/wrote.sh" %}
    {% include "lost-limits.sh" %}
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
      test -f %s
    notify: restart prometheus-node-exporter
  - service: prometheus-node-exporter
    running: yes
    enabled: yes
  - assert: node-exporter listens on its port
    unit: prometheus-node-exporter
    listens: "{{ settings['web.listen-address'] | default(':9100') | split(':') | last }}"
