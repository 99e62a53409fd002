description: The first steps on a new server - fail2ban, a safe SSH server, sudo and automatic security updates
resources:
  - when: fail2ban
    resources:
      - package: [fail2ban, python3-systemd]
      - file: /etc/fail2ban/fail2ban.local
        content: |
          [Definition]
          logtarget = SYSTEMD-JOURNAL
        notify: reload fail2ban
      - file: /etc/fail2ban/jail.local
        content: |
          {% for jail in jails | dict2items %}
          [{{ jail.key }}]
          {{ jail.value | lines("{key} = {value}") }}
          {% endfor %}
        notify: reload fail2ban
      - service: fail2ban
        running: yes
        enabled: yes

  - package: openssh-server
  - file: /etc/ssh/sshd_config.d/10-security.conf
    content: |
      {{ ssh | lines("{key} {value}") }}
    notify: reload ssh
  - service: ssh
    running: yes
    enabled: yes

  - file: /etc/sudoers.d/security
    content: |
      {{ sudo_with_password | lines("{value} ALL=(ALL) ALL") }}
      {{ sudo_without_password | lines("{value} ALL=(ALL) NOPASSWD: ALL") }}
    mode: "0440"

  - when: updates
    resources:
      - package: unattended-upgrades
      - file: /etc/apt/apt.conf.d/10periodic
        content: |
          {{ apt_periodic | lines('APT::Periodic::{key} "{value}";') }}
      - file: /etc/apt/apt.conf.d/50unattended-upgrades
        template: unattended-upgrades
