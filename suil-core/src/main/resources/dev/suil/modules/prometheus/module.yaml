description: Metrics from all hosts with node-exporter, kept for a month, and alerts for what goes wrong
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
vars:
  lost_limits: |
    file=/etc/default/prometheus setting=prometheus.options declared={{ options | keys | merge(["web.listen-address"]) | join(" ") | sh }}
    {% include "suil/wrote.sh" %}
    {% include "lost-limits.sh" %}
resources:
  - risk: the apply will stop before it replaces the options of prometheus
    command: "{{ lost_limits }}"
  - package: prometheus
  - owner: root
    group: prometheus
    mode: "0640"
    resources:
      - file: /etc/default/prometheus
        template: defaults
        validate: |
          ! sh -c {{ lost_limits | sh }} | grep . >&2 || exit 1
          test -f %s
        notify: restart prometheus
      - file: /etc/prometheus/alerts.yml
        template: alerts.yml
        validate: promtool check rules %s
        notify: reload prometheus
      - file: /etc/prometheus/prometheus.yml
        template: prometheus.yml
        validate: promtool check config %s
        notify: reload prometheus
  - service: prometheus
    running: yes
    enabled: yes
  - assert: prometheus listens on its port
    unit: prometheus
    listens: "{{ listen | split(':') | last }}"
  - assert: prometheus has loaded its configuration
    command: |
      address={{ listen | sh }} metric=prometheus_config_last_reload_successful
      {% include "reloaded.sh" %}

  - when: receiver
    resources:
      - package: prometheus-alertmanager
      - file: /etc/default/prometheus-alertmanager
        content: |
          # Changes made here by hand are undone by the next apply.
          ARGS='--web.listen-address=127.0.0.1:9093 --cluster.listen-address='
        mode: "0644"
        notify: restart prometheus-alertmanager
      - file: /etc/prometheus/alertmanager.yml
        template: alertmanager.yml
        owner: root
        group: prometheus
        mode: "0640"
        validate: amtool check-config %s
        notify: reload prometheus-alertmanager
      - service: prometheus-alertmanager
        running: yes
        enabled: yes
      - assert: alertmanager listens on its port
        unit: prometheus-alertmanager
        listens: 9093
      - assert: alertmanager has loaded its configuration
        command: |
          address=127.0.0.1:9093 metric=alertmanager_config_last_reload_successful
          {% include "reloaded.sh" %}
