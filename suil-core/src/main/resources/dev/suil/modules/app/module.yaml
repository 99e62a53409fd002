description: Applications as services, with migrations, workers, timers, a health check and the last three releases
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
vars:
  names: "{% for name, app in apps.items() if not app.absent %}{{ name }} {% endfor %}"
  ports: '{% include "health-ports" %}'
  units: '{% include "unit-names" %}'
  dropped_units: '{% include "dropped-units" %}'
  dropped: '{{ dropped_units | regex_findall(".+") }}'
facts:
  installed: {command: "{% include 'installed-units.sh' %}\n", output: lines}
resources:
  - when: names
    risk: these accounts become those of applications, with another home and without a login
    command: |
      names={{ names | trim | sh }}
      {% include "other-accounts.sh" +%}
  - each: apps
    when: not item.absent and "\n" in item.command | trim | replace("\\\n", "")
    vars:
      host_has_it: sed -n '/^ExecStart=.*[^\]$/{n;p;}' /etc/systemd/system/{{ key }}.service 2>/dev/null | grep -qvE '^([A-Za-z]+=|$)'
      advice: write it on one line, or put the lines into a script
    resources:
      - risk: "systemd would run only the first line of app.apps.{{ key }}.command"
        command: |
          {% include "suil/refuse.sh" +%}
          {{ host_has_it }} || echo {{ advice | sh }} | suil_refuse
      - assert: "systemd runs all lines of the command of {{ key }}"
        command: "! {{ host_has_it }}"
        message: "{{ advice }}"
        optional: yes
  - package: curl
  - package: iproute2
  - each: apps
    when: not item.absent and [settings, item.command, item.settings, item.health, item.processes, item.timers] | json is secret
    assert: the units of {{ key }} have no secret
    that: no
    message: every user of the host can read the commands and settings of a unit; put the secret into 'environment'
  - file: /usr/local/lib/app-health
    source: app-health
    mode: "0755"
  - directory: /var/lib/app

  # First, because another application may need their ports.
  - each: apps
    when: item.absent
    service: "{{ key }}"
    running: no
    enabled: no
  - each: dropped
    when: item.endswith(" first")
    service: "{{ item | split | first }}"
    running: no
    enabled: no

  - each: apps
    when: not item.absent
    resources:
      - package: "{{ item.packages }}"
      - user: "{{ key }}"
        system: yes
        home: "/var/lib/app/{{ key }}"
        shell: /usr/sbin/nologin
      - directory: "/opt/{{ key }}"
      - directory: "/opt/{{ key }}/releases"
        rotates: yes

      - when: item.repository
        resources:
          - package: git
          - when: item.ssh_key
            file: "/etc/{{ key }}.ssh_key"
            content: "{{ item.ssh_key | trim }}\n"
            mode: "0600"
          - when: item.host_key
            known_host: "{{ item.repository | split('@') | last | split(':') | first | split('/') | first }}"
            key: "{{ item.host_key }}"
          - git: "/opt/{{ key }}/releases/{{ item.version }}"
            repository: "{{ item.repository }}"
            version: "{{ item.version }}"
            update: no
            depth: 1
            key_file: "{{ '/etc/' ~ key ~ '.ssh_key' if item.ssh_key else '' }}"
      - when: item.url
        archive: "/opt/{{ key }}/releases/{{ item.version }}"
        url: "{{ item.url | replace('{version}', item.version) }}"
        checksum: "{{ item.checksums[item.version] | default('' if 'file://' in item.url else 'missing', true) }}"
        strip: "{{ item.strip }}"
        mode: "0755"
      - when: item.build
        command: 'rm -f .built-* && sh -ec "$BUILD" && touch .built-{{ item.build | hash("sha256") }}'
        name: "build {{ key }}"
        title: "{{ item.build }}"
        environment: {BUILD: "{{ item.build }}"}
        chdir: "/opt/{{ key }}/releases/{{ item.version }}"
        creates: '/opt/{{ key }}/releases/{{ item.version }}/.built-{{ item.build | hash("sha256") }}'
        notify: &restart
          - restart {{ key }}
          - '{{ (item.processes | keys | lines("restart " ~ key ~ "-{value}")).splitlines() }}'

      # Nothing that a running process uses has changed yet.
      - each: item.before_switch
        command: "{% include 'run-step.sh' %}\n"
        name: "{{ outer.key }}: {{ key }}"
        title: "{{ item.command }}"
        environment: {NAME: "{{ outer.key }}.{{ key }}", UNIT: "{% include 'step.service' %}\n"}
        stdin: '{% set item = outer.item %}{% include "environment" %}'
        only_if: test "$(readlink /opt/{{ outer.key }}/current)" != releases/{{ outer.item.version }}
        triggers: ["{{ outer.item.version }}", "{{ item.command }}"]
        once: "{{ item.once }}"
        irreversible: "{{ not item.reversible }}"
        affects: "{{ outer.key }}"
        timeout: "{{ item.timeout + 120 }}"

  # The processes of an application restart together, the main one first, and go back together.
  - each: apps
    when: not item.absent
    notify: *restart
    resources:
      - file: "/etc/{{ key }}.env"
        template: environment
        owner: root
        group: root
        mode: "0600"
      - file: "/etc/systemd/system/{{ key }}.service"
        template: unit.service
        mode: "0644"
      - each: item.processes
        file: "/etc/systemd/system/{{ outer.key }}-{{ key }}.service"
        template: process.service
        mode: "0644"
      - link: "/opt/{{ key }}/current"
        target: "releases/{{ item.version }}"
        notify: remove old releases
  - each: apps
    when: not item.absent
    resources:
      - service: "{{ key }}"
        running: yes
        enabled: yes

  # Nothing else starts before the release has passed its checks.
  - run_handlers: yes
  - each: dropped
    resources:
      - service: "{{ item | split | first }}"
        running: no
        enabled: no
        when: not item.endswith(" first")
      - file: "/etc/systemd/system/{{ item | split | first }}"
        absent: yes
  - each: apps
    when: not item.absent
    resources:
      - each: item.processes
        service: "{{ outer.key }}-{{ key }}"
        running: yes
        enabled: yes
      - each: item.timers
        resources:
          - file: "/etc/systemd/system/{{ outer.key }}-{{ key }}.service"
            template: job.service
            mode: "0644"
          - file: "/etc/systemd/system/{{ outer.key }}-{{ key }}.timer"
            template: job.timer
            mode: "0644"
            notify: restart {{ outer.key }}-{{ key }}.timer
          - service: "{{ outer.key }}-{{ key }}.timer"
            running: yes
            enabled: yes

  - when: ports is not empty
    assert: the applications listen on their ports
    command: |
      apps={{ ports | split | join(" ") | sh }}
      {% include "own-ports.sh" +%}

  - each: apps
    when: item.absent
    resources:
      - file: ["/etc/systemd/system/{{ key }}.service", "/etc/{{ key }}.env", "/etc/{{ key }}.ssh_key"]
        absent: yes
      - directory: "/opt/{{ key }}"
        absent: yes
        recurse: yes

handlers:
  remove old releases:
    command: |
      apps={{ apps | keys | join(" ") | sh }}
      {% include "old-releases.sh" +%}
