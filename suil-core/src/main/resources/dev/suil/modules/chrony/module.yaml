description: Time synchronization with network time servers
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora]
facts:
  container: {command: systemd-detect-virt --container}
  kept: {command: "{{ takeover }}\nfound | lines json", output: json}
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
resources:
  - risk: chrony.conf is replaced, and keeps these lines that are not in the data
    command: "{{ takeover }}\nis_taken_over || is_stock || found | lines text"
  - package: chrony
  - file: "{{ main }}"
    content: |
      {% if facts.kept.lines %}
      # Kept from the host's own file
      {{ facts.kept.lines | join("\n") }}

      {% endif %}
      {% if servers %}
      {{ servers | lines("server {value} iburst") }}
      {% elseif not facts.kept.source %}
      pool {{ pool }} iburst
      {% endif %}
      {{ settings | merge(drift) | lines("{key} {value}") }}
    validate: chronyd -p -f %s
    notify: "restart {{ unit }}"
  - file: "{{ main }}.kept"
    when: facts.kept.record
    content: |
      # The lines that suil found in chrony.conf, and keeps there. chronyd does not read this file.
      {{ facts.kept.lines | join("\n") }}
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
  - assert: chronyd has the restrictions of its original chrony.conf
    command: |
      {{ takeover }}
      [ ! -e "$main.kept" ] && [ -f "/var/lib/suil/originals$main" ] && is_taken_over || exit 0
      ! lines text <"/var/lib/suil/originals$main" | grep -iE "^($limits)( |$)"
    message: add the line to chrony.settings, or its keyword to chrony.drop
    optional: yes
