description: Debian's security and stable updates, installed automatically every day
resources:
  - package: unattended-upgrades
  # Read after the files of the package, so these values win.
  - file: /etc/apt/apt.conf.d/52upgrades
    content: |
      APT::Periodic::Update-Package-Lists "1";
      APT::Periodic::Unattended-Upgrade "1";
      APT::Periodic::AutocleanInterval "7";
      {% if reboot %}
      Unattended-Upgrade::Automatic-Reboot "true";
      Unattended-Upgrade::Automatic-Reboot-Time "{{ reboot }}";
      {% endif %}
      {{ keep | lines('Unattended-Upgrade::Package-Blacklist:: "{value}";') }}
      {{ settings | lines('Unattended-Upgrade::{key} "{value}";') }}
    validate: apt-config -c %s dump
  - service: [apt-daily.timer, apt-daily-upgrade.timer]
    masked: no
    enabled: yes
    running: yes
