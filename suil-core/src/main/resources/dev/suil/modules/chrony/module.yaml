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
  unit: '{{ redhat ? "chronyd" : "chrony" }}'
  zone: '{{ not redhat ? "debian." : os.distribution in ["rhel", "centos", "fedora", "rocky", "almalinux"] ? os.distribution ~ "." : "" }}'
  pool: '{{ os.distribution == "ubuntu" ? "ntp.ubuntu.com" : "2." ~ zone ~ "pool.ntp.org" }}'
  drift: '{{ redhat and settings.driftfile == "/var/lib/chrony/chrony.drift" ? {"driftfile": "/var/lib/chrony/drift"} : {} }}'
  main: '{{ redhat ? "/etc/chrony.conf" : "/etc/chrony/chrony.conf" }}'
  takeover: |
    main={{ main }} pool={{ pool }} servers={{ servers ? "yes" : "" }} declared={{ settings | keys | merge(drop) | join(" ") | sh }}
    {% include "suil/wrote.sh" %}
    {% include "kept.sh" %}
  reader: |
    main={{ main }} pool={{ pool }} declared=
    {% include "suil/wrote.sh" %}
    {% include "kept.sh" %}
    own=$(found)
    [ -n "$own" ] || servers=
    lines json <<END
    $own
    END
  replaced: '(?i)({{ settings | keys | merge(drop) | join(" ") | split | map("regex_escape") | join("|") }})( |$)'
  kept: '{{ (servers ? facts.rules.lines : facts.kept.lines) | default([]) | reject("match", replaced) | list }}'
resources:
  - risk: chrony.conf is replaced, and keeps these lines that are not in the data
    command: "{{ takeover }}\nis_taken_over || is_stock || found | lines text"
  - package: chrony
  - file: "{{ main }}"
    content: |
      {% if kept %}
      # Kept from the host's own file
      {{ kept | join("\n") }}

      {% endif %}
      {% if servers %}
      {{ servers | lines("server {value} iburst") }}
      {% elseif not (kept | select("match", "(?i)(server|pool|peer|refclock|sourcedir|confdir|include)( |$)") | list) %}
      pool {{ pool }} iburst
      {% endif %}
      {{ settings | merge(drift) | lines("{key} {value}") }}
    validate: chronyd -p -f %s
    notify: "restart {{ unit }}"
  - file: "{{ main }}.kept"
    when: kept or (facts.record and facts.kept)
    content: |
      # The lines that suil found in chrony.conf, and keeps there. chronyd does not read this file.
      {{ kept | join("\n") }}
  - service: "{{ unit }}"
    enabled: yes
    # A container uses the clock of its host.
    running: '{{ facts.container ? "" : "yes" }}'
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
