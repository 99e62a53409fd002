description: Time synchronization with network time servers
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora]
facts:
  container: {command: [systemd-detect-virt, --container]}
  kept: {command: "servers= {{ reader }}", output: json}
  # The same without the time sources, and with the lines of included files
  rules: {command: "servers=yes {{ reader }}", output: json}
  record: {path: "{{ main }}.kept"}
vars:
  redhat: '{{ os.family == "redhat" }}'
  unit: '{{ "chronyd" if redhat else "chrony" }}'
  vendor: '{{ os.distribution | default("") }}'
  zone: '{{ "debian." if not redhat else vendor ~ "." if vendor in ["rhel", "centos", "fedora", "rocky", "almalinux"] else "" }}'
  pool: '{{ "ntp.ubuntu.com" if vendor == "ubuntu" else "2." ~ zone ~ "pool.ntp.org" }}'
  drift: '{{ {"driftfile": "/var/lib/chrony/drift"} if redhat and settings.get("driftfile") == "/var/lib/chrony/chrony.drift" else {} }}'
  main: '{{ "/etc/chrony.conf" if redhat else "/etc/chrony/chrony.conf" }}'
  takeover: |
    main={{ main }} pool={{ pool }} servers={{ "yes" if servers }} declared={{ settings | keys | merge(drop) | join(" ") | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "kept.sh" +%}
  reader: |
    main={{ main }} pool={{ pool }} declared=
    {% include "suil/wrote.sh" +%}
    {% include "kept.sh" +%}
    own=$(found)
    [ -n "$own" ] || servers=
    lines json <<END
    $own
    END
  replaced: '(?i)({{ settings | keys | merge(drop) | join(" ") | split | map("regex_escape") | join("|") }})( |$)'
  kept: '{{ (facts.rules.lines if servers else facts.kept.lines) | default([]) | reject("match", replaced) | list }}'
resources:
  - risk: chrony.conf is replaced, and keeps these lines that are not in the data
    command: "{{ takeover }}\nis_taken_over || is_stock || found | lines text"
  - package: chrony
  - file: "{{ main }}"
    content: |
      #jinja2: keep_trailing_newline: True
      {% if kept %}
      # Kept from the host's own file
      {{ kept | lines }}

      {% endif %}
      {% if servers %}
      {{ servers | lines("server {value} iburst") }}
      {% elif not (kept | select("match", "(?i)(server|pool|peer|refclock|sourcedir|confdir|include)( |$)") | list) %}
      pool {{ pool }} iburst
      {% endif %}
      {{ settings | merge(drift) | lines("{key} {value}") }}
    validate: chronyd -p -f %s
    notify: "restart {{ unit }}"
  - file: "{{ main }}.kept"
    when: kept or (facts.record and facts.kept)
    content: |
      #jinja2: keep_trailing_newline: True
      # The lines that suil found in chrony.conf, and keeps there. chronyd does not read this file.
      {{ kept | lines }}
  - service: "{{ unit }}"
    enabled: yes
    # A container uses the clock of its host.
    running: '{{ "" if facts.container else "yes" }}'
  - assert: chronyd answers
    command: |
      {% if facts.container %}
      systemctl -q is-active {{ unit }} || exit 0
      {% endif %}
      grep -qsi '^bindcmdaddress' {{ main }} || exec chronyc -n tracking
      ! systemctl is-active {{ unit }} | grep -vx active
  # A server that has just started has not asked its sources yet.
  - assert: a time source answers
    command: |
      [ -n "$(find /run/chrony/chronyd.pid -mmin +1 2>/dev/null)" ] && sources=$(chronyc -nc sources) || exit 0
      echo "$sources" | awk -F , '$6 > 0 { found = 1 } END { exit !found }'
    message: set chrony.servers to servers that this host can reach
    optional: yes
