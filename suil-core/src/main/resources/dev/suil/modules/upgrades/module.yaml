description: The distribution's security updates, and Debian's stable updates, installed automatically every day
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
resources:
  - package: unattended-upgrades
    notify: guard shutdowns
  # Read after the files of the package, so these values win.
  - file: /etc/apt/apt.conf.d/52upgrades
    content: |
      #jinja2: keep_trailing_newline: True
      APT::Periodic::Enable "1";
      APT::Periodic::Update-Package-Lists "1";
      APT::Periodic::Unattended-Upgrade "1";
      APT::Periodic::AutocleanInterval "7";
      {% if reboot %}
      Unattended-Upgrade::Automatic-Reboot "true";
      Unattended-Upgrade::Automatic-Reboot-Time "{{ reboot }}";
      {% endif %}
      {{ keep | lines('Unattended-Upgrade::Package-Blacklist:: "{value}";') }}
      {{ settings | lines('Unattended-Upgrade::{key} "{value}";') }}
    # unattended-upgrades stops at a pattern that it cannot read, and then installs nothing.
    validate: |
      apt-config -c %s dump >/dev/null && /usr/bin/python3 - %s <<'END'
      import apt_pkg, re, runpy, sys, types
      match = runpy.run_path("/usr/bin/unattended-upgrade").get("match_whitelist_string", lambda *any: None)
      origin = types.SimpleNamespace(origin="", label="", archive="", component="", site="", codename="")
      settings = apt_pkg.Configuration()
      apt_pkg.read_config_file(settings, sys.argv[1])
      for key, check in ("Package-Blacklist", re.compile), ("Origins-Pattern", lambda text: match(text, origin)):
          for pattern in settings.value_list("Unattended-Upgrade::" + key):
              try:
                  check(pattern)
              except Exception as reason:
                  sys.exit(f"error: unattended-upgrades cannot read '{pattern}': {reason}")
      END
  - service: [apt-daily.timer, apt-daily-upgrade.timer]
    masked: no
    enabled: yes
    running: yes
  # Another interval is the host's own choice, unless it is 0.
  - assert: apt uses the settings of the automatic updates
    command: |
      cd /etc/apt && [ -f apt.conf.d/52upgrades ] || exit 0
      ! { apt-config dump; echo; apt-config -c apt.conf.d/52upgrades dump; } | awk '!NF { ours = 1 } !ours { is[$1] = $0; next }
        $1 !~ /::$|Autoclean/ && is[$1] != $0 && ($1 ~ /^Unattended/ || is[$1] ~ /Periodic.*"0"/) { print $1 }' | while read -r key; do
        echo "$(grep -ilsE "${key##*::}[[:space:]]" "$PWD"/apt.conf.d/* "$PWD/apt.conf" | tail -n 1) overrides $key"; done | grep .
  - assert: updates do not restart the host
    when: not reboot and "Automatic-Reboot" not in settings
    optional: yes
    command: |
      [ "$(apt-config shell on Unattended-Upgrade::Automatic-Reboot/b)" = "on='true'" ] || exit 0
      echo "$(grep -ilE '^[^/#]*Automatic-Reboot[[:space:]]' /etc/apt/apt.conf.d/* | tail -n 1) sets Automatic-Reboot"; exit 1
handlers:
  # This service lets a running update finish. The package starts it only at its very first installation.
  guard shutdowns:
    command: "! systemctl -q is-enabled unattended-upgrades || systemctl start unattended-upgrades"
