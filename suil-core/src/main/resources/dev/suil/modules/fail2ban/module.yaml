description: Blocks addresses after several failed logins
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
resources:
  - package: [fail2ban, python3-systemd, nftables]
  - risk: the settings of these jails in /etc/fail2ban/jail.local are removed
    command: |
      [ -e /etc/fail2ban/jail.local ] || exit 0
      awk -F '[][]' -v kept={{ (" DEFAULT INCLUDES " ~ (jails | keys | join(" ")) ~ " ") | sh }} '
        /^\[/ { jail = $2 }
        /^enabled *[=:] *(true|yes|on|1)/ && !index(kept, " " jail " ") { print jail }' /etc/fail2ban/jail.local
  - file: /etc/fail2ban/jail.local
    template: jail.local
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
      {% include "in-force.py" %}
      END
handlers:
  # After a reload, a jail whose action has changed has no action at all.
  restart the jails: {command: '{% include "restart.sh" %}'}
