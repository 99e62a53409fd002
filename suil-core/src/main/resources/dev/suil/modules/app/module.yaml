description: Applications as services, with a health check and the last three releases
vars:
  names: "{% for app in apps %}{% if not app.value.absent %}{{ app.key }} {% endif %}{% endfor %}"
  ports: '{% include "health-ports" %}'
resources:
  - when: names
    risk: these accounts become those of applications, with another home and without a login
    command: |
      names={{ names | trim | sh }}
      {% include "other-accounts.sh" %}
  - package: curl
  - package: iproute2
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

  - each: apps
    when: not item.absent
    resources:
      - package: "{{ item.packages }}"
      - user: "{{ key }}"
        system: yes
        home: "/var/lib/app/{{ key }}"
        shell: /usr/sbin/nologin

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
            depth: 1
            key_file: "{{ item.ssh_key ? '/etc/' ~ key ~ '.ssh_key' : '' }}"
      - when: item.url
        archive: "/opt/{{ key }}/releases/{{ item.version }}"
        url: "{{ item.url | replace('{version}', item.version) }}"
        checksum: "{{ item.checksums[item.version] | default(item.url contains 'file://' ? '' : 'missing') }}"
        strip: "{{ item.strip }}"
        mode: "0755"

      - notify: restart {{ key }}
        resources:
          - link: "/opt/{{ key }}/current"
            target: "releases/{{ item.version }}"
            notify: remove old releases
          - file: "/etc/{{ key }}.env"
            template: environment
            owner: root
            group: root
            mode: "0600"
          - file: "/etc/systemd/system/{{ key }}.service"
            template: unit.service
            mode: "0644"
      - service: "{{ key }}"
        running: yes
        enabled: yes
      - assert: "systemd passes on the command of {{ key }} as written"
        that: >-
          not ((item.command | replace({"%%": "", "%S/": "", "%t/": "", "%C/": "", "%L/": "", "%h/": "", "%d/": ""}))
          contains "%" or (item.command | trim | replace("\\\n", "")) contains "\n")
        message: systemd replaces % and the letter after it, and reads only the first line; write %% for %, on one line
        optional: yes

  - when: ports is not empty
    assert: the applications listen on their ports
    command: |
      apps={{ ports | split | join(" ") | sh }}
      {% include "own-ports.sh" %}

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
      for app in {{ apps | keys | sh }}; do
        cd "/opt/$app/releases" 2>/dev/null || continue
        touch "$(readlink -f ../current)"
        ls -t | tail -n +4 | xargs -r rm -rf
      done
