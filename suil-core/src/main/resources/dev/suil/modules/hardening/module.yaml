description: Kernel settings, logins and files that make a host harder to attack, as the dev-sec baseline requires
facts:
  container: {command: systemd-detect-virt --container}
  # A host that gets its IPv6 address from a router must keep listening to it.
  kernel:
    command: |
      sysctl -e -N {{ sysctl | keys | sh }} |
        if ip -6 route | grep -q 'proto ra'; then grep -vE 'ipv6.*\.(accept_ra|autoconf|router_solicitations)'; else cat; fi
    output: lines
  file_systems: {command: "cut -d ' ' -f 3 /proc/mounts", output: lines}
  efi: {path: /sys/firmware/efi}
  cron_folders: {command: "find /etc -maxdepth 1 -type d -name 'cron.*'", output: lines}
  crontab: {path: /etc/crontab}
resources:
  # Lists hosts whose users can log in without a password.
  - file: /etc/hosts.equiv
    absent: yes
  - package: [inetutils-inetd, inetutils-telnetd, nis, openbsd-inetd, prelink, rsh-server, telnetd, tftpd, tftpd-hpa, xinetd, ypserv]
    absent: yes
    purge: yes

  # ---- kernel
  - each: sysctl
    when: key in facts.kernel
    sysctl: "{{ key }}"
    value: "{{ item }}"
  - directory: /etc/modprobe.d
  - file: /etc/modprobe.d/hardening.conf
    content: |
      {% for module in kernel_modules %}
      {% if not module.value and module.key not in facts.file_systems and not (facts.efi and module.key == "vfat") %}
      install {{ module.key }} /bin/false
      {% endif %}
      {% endfor %}
  - when: not facts.container
    resources:
      - each: mounts
        mount: "{{ key }}"
        device: tmpfs
        type: tmpfs
        options: "{{ item }}"
        mounted: yes
      - package: auditd
      - service: auditd
        running: yes
        enabled: yes
  - service: ctrl-alt-del.target
    masked: yes

  # ---- core dumps, which can contain passwords
  - file: /etc/security/limits.d/core.conf
    content: |
      * hard core 0
      root hard core 0
    absent: "{{ core_dumps }}"
  - sysctl: kernel.core_pattern
    value: "|/bin/false"
    absent: "{{ core_dumps }}"

  # ---- files
  - file: [/etc/passwd, /etc/group]
    owner: root
    group: root
    mode: "0644"
  - file: [/etc/shadow, /etc/gshadow]
    owner: root
    group: shadow
    mode: "0640"
  - directory: /root
    mode: "0700"
  - each: facts.cron_folders
    directory: "{{ item }}"
    mode: "0700"
  - file: /etc/crontab
    mode: "0600"
    when: facts.crontab
  # dpkg keeps this when it updates the program.
  - each: no_setuid
    command: "dpkg-statoverride --force-statoverride-add --update --add root root 0755 {{ item | sh }}"
    name: no setuid for {{ item }}
    only_if: "test -u {{ item | sh }} || test -g {{ item | sh }}"

  # ---- logins and passwords
  - each: login_defs
    line: /etc/login.defs
    match: "^#?{{ key }}[[:space:]]"
    text: "{{ key }} {{ item }}"
  - package: libpam-pwquality
  - file: /etc/security/pwquality.conf
    content: |
      {{ pwquality | lines("{key} = {value}") }}
  - file: /etc/security/faillock.conf
    content: |
      {{ faillock | lines("{key} = {value}") }}
  - file: /usr/share/pam-configs/faillock
    source: faillock
    notify: update PAM
  - file: /usr/share/pam-configs/faillock-count
    source: faillock-count
    notify: update PAM
  - run_handlers: yes
  # Users whose password has expired can still log in with a key, and their cron jobs run.
  - replace: /etc/pam.d/common-account
    match: (pam_unix\.so).*
    text: \1 no_pass_expiry

handlers:
  update PAM: {command: [pam-auth-update, --package]}
