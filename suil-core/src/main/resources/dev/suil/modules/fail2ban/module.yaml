description: Blocks addresses after several failed logins
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
facts:
  # The names of the host's own settings, with the section if they are still in jail.local. Their values can be secret,
  # and stay on the host.
  kept:
    command: |
      declared=
      {% include "suil/wrote.sh" +%}
      {% include "kept.sh" +%}
      [ -e $record ] || ! is_taken_over || exit 0
      kept | awk -F '[ \t=:]' '/^\[/ { section = $0; gsub(/^\[|\].*/, "", section) } /^[A-Za-z]/ { print $1, section }'
      sed -n 's/^\([A-Za-z][^ \t=:]*\).*/\1/p' $record 2>/dev/null | sort -u
    output: lines
vars:
  declared: >-
    {{ "DEFAULT/ignoreip" if ignore }} {% for name in settings %}DEFAULT/{{ name }} {% endfor %}
    {% for jail, own in jails.items() %}{% for name in own | list + ["enabled"] %}{{ jail }}/{{ name }} {% endfor %}{% endfor %}
  takeover: |
    declared={{ declared | sh }}
    {% include "suil/wrote.sh" +%}
    {% include "kept.sh" +%}
  # kept.sh has the same rule, for the command that moves the settings.
  kept: |
    {% set names = declared | split %}
    {% for line in facts.kept | default([]) %}
    {% set name = line | lower | split | first %}
    {% set section = line | regex_replace("^[^ ]* ?", "") %}
    {% if (section ~ "/" ~ name) not in names and not ((section ~ "/enabled") in names and ("DEFAULT/" ~ name) in names) %}
    {{ line | split | first }}
    {% endif %}
    {% endfor %}
resources:
  - package: [fail2ban, python3-systemd, nftables]
  - risk: these settings of jail.local are not in the data, and move to /etc/fail2ban/jail.d/zz-kept.conf
    command: |
      {{ takeover }}
      kept | awk -F '[ \t=:]' '/^\[/ { printf "%s%s", n++ ? "\n" : "", $1 } /^[A-Za-z]/ { printf " %s", $1 }'
  - risk: the settings of these jails in /etc/fail2ban/jail.local are removed
    command: |
      {{ takeover }}
      [ -e $main ] && is_taken_over || exit 0
      awk -F '[][]' -v kept={{ (" DEFAULT INCLUDES " ~ jails | join(" ") ~ " ") | sh }} '
        /^\[/ { jail = $2 }
        /^enabled *[=:] *(true|yes|on|1)/ && !index(kept, " " jail " ") { print jail }' /etc/fail2ban/jail.local
  - name: keep the host's own settings of fail2ban
    when: kept | split
    command: |
      {{ takeover }}
      umask 077
      kept >$record.new && mv $record.new $record
    creates: /etc/fail2ban/jail.d/zz-kept.conf
  - file: /etc/fail2ban/jail.local
    template: jail.local
    mode: '{{ "0600" if [settings, jails] | json is secret }}'
    validate: |
      test=$(mktemp -d) && trap 'rm -r "$test"' EXIT
      cp -r /etc/fail2ban/. "$test" && cp %s "$test/jail.local" && fail2ban-client -c "$test" -t
    notify: restart the jails
  - service: fail2ban
    running: yes
    enabled: yes
  - assert: fail2ban runs the jails in the data
    command: |
      [ -e /usr/bin/fail2ban-server ] || { echo 'fail2ban is not installed'; exit 1; }
      exec /usr/bin/python3 -IB - <<'END'
      {% include "in-force.py" +%}
      END
handlers:
  # After a reload, a jail whose action has changed has no action at all.
  restart the jails: {command: "{% include 'restart.sh' %}\n"}
