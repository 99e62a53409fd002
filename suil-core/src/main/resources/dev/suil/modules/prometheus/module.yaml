description: Metrics from all hosts with node-exporter, kept for a month, and alerts for what goes wrong
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
vars:
  lost_limits: |
    file=/etc/default/prometheus setting=prometheus.options declared={{ options | keys | merge(["web.listen-address"]) | join(" ") | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "suil/lost-options.sh" +%}
  data: '{{ options["storage.tsdb.path"] | default("") }}'
  port: "{{ listen | split(':') | last }}"
  lost_history: |
    retention={{ retention | sh }} size={{ options["storage.tsdb.retention.size"] | default("") | sh }} data={{ data | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "suil/service-checks.sh" +%}
    {% include "lost-history.sh" +%}
  secret_names: "{% for name, value in options.items() if value is secret %}{{ name }} {% endfor %}"
  secret_options: |
    file=/etc/default/prometheus setting=prometheus.options names={{ secret_names | sh }}
    {% include "suil/secret-options.sh" +%}
resources:
  - risk: prometheus would show a secret
    when: secret_names
    command: |
      {% include "suil/refuse.sh" +%}
      known=no sh -c {{ secret_options | sh }} | suil_refuse
  - risk: Prometheus loses history
    needs_review: yes
    command: "when=now\n{{ lost_history }}"
  - risk: Prometheus will keep less history
    command: "when=later\n{{ lost_history }}"
  - risk: prometheus would lose an option that limits access
    command: |
      {% include "suil/refuse.sh" +%}
      sh -c {{ lost_limits | sh }} | suil_refuse
  - package: prometheus
  - when: data is match("/")
    command: install -d -o prometheus -g prometheus -m 750 {{ data | sh }}
    name: create the folder of Prometheus
    creates: "{{ data | regex_replace('/+(?=/|$)', '') }}"
  - owner: root
    group: prometheus
    mode: "0640"
    resources:
      - file: /etc/default/prometheus
        template: defaults
        validate: |
          ! sh -c {{ lost_limits | sh }} | grep . >&2 || exit 1
          {% if data or port | int(0) < 1024 %}
          {% include "suil/service-checks.sh" +%}
          suil_can_listen prometheus {{ port }} || exit
          {% endif %}
          {% if data %}
          suil_can_write prometheus {{ data | sh }} || exit
          {% endif %}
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
  - assert: no option of prometheus is a secret
    when: secret_names
    command: "! known=yes sh -c {{ secret_options | sh }} | grep ."
    optional: yes
  - assert: prometheus listens on its port
    unit: prometheus
    listens: "{{ port }}"
  - assert: prometheus has loaded its configuration
    command: |
      address={{ listen | sh }} metric=prometheus_config_last_reload_successful
      {% include "reloaded.sh" +%}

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
          {% include "reloaded.sh" +%}
