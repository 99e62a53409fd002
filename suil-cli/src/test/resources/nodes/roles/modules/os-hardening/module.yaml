description: Settings that make it harder to attack a host
facts:
  kernel: {command: "sysctl -e -N {{ sysctl | keys | sh }}", output: lines}
  efi: {path: /sys/firmware/efi}
  file_systems: {command: "cut -d ' ' -f 3 /proc/mounts | sort -u", output: lines}
  mounted: {command: "cut -d ' ' -f 2,3 /proc/mounts", output: lines}
  ufw: {package: ufw}
  cron_folders: {command: "find /etc -maxdepth 1 -type d -name 'cron.*'", output: lines}
  crontab: {path: /etc/crontab}
  passwd: {command: "ls /etc/passwd* /etc/group*", output: lines}
  shadow: {command: "ls /etc/shadow* /etc/gshadow*", output: lines}
  # Programs that run with the rights of their owner, and programs that others than root can change
  privileged:
    command: "find {{ privileged.only_allowed ? '/ -xdev' : (privileged.forbidden | sh) }} -type f -perm /6000 2>/dev/null || :"
    output: lines
  writable:
    command: "find -L {{ program_folders | sh }} -type f -perm /022 -exec readlink -f {} + | sort -u"
    output: lines
  logins: {users: not (shell contains "nologin") and name not in users.keep_netrc}
  people: {users: uid >= 1000 and uid <= 60000 and name not in users.ignore}
  services: {users: uid > 0 and uid < 1000 and name not in users.ignore}
vars:
  # The audit log is that of the kernel, so it does not run in a container.
  container: '{{ host.virtualisation in ["docker", "lxc", "podman", "systemd-nspawn"] }}'
resources:
  - package: "{{ unwanted_packages }}"
    absent: yes
    purge: yes

  # ---- kernel
  - each: sysctl
    when: key in facts.kernel
    sysctl: "{{ key }}"
    value: "{{ item }}"
  - package: kmod
  - file: /etc/modprobe.d/hardening.conf
    content: |
      {{ blocked_modules | without(facts.file_systems) | without(facts.efi ? ["vfat"] : []) | lines("install {value} /bin/true") }}
  - each: mounts
    when: (key ~ " " ~ item.type) in facts.mounted
    mount: "{{ key }}"
    device: "{{ item.device }}"
    type: "{{ item.type }}"
    options: "{{ item.options }}"
    mounted: yes
  - each: ufw
    when: facts.ufw
    line: /etc/default/ufw
    match: "^#?{{ key }}="
    text: "{{ key }}={{ item }}"
  - service: ctrl-alt-del.target
    masked: yes
    when: not ctrl_alt_del

  # ---- core dumps, which can contain passwords
  - file: /etc/security/limits.d/10-core.conf
    content: |
      * hard core 0
    mode: "0440"
    absent: "{{ core_dumps }}"
  - file: /etc/profile.d/core.sh
    content: |
      ulimit -S -c 0 >/dev/null 2>&1
    absent: "{{ core_dumps }}"
  - directory: /etc/systemd/coredump.conf.d
  - file: /etc/systemd/coredump.conf.d/hardening.conf
    content: |
      [Coredump]
      Storage=none
    absent: "{{ core_dumps }}"

  # ---- audit log
  - when: audit
    resources:
      - package: auditd
      - file: /etc/audit/auditd.conf
        content: |
          {{ auditd | lines("{key} = {value}") }}
        mode: "0640"
        notify: "{{ container ? '' : 'restart auditd' }}"
      - service: systemd-journald-audit.socket
        running: no
        masked: yes
        notify: restart systemd-journald

  # ---- logins and passwords
  - each: login
    line: /etc/login.defs
    match: "^#?{{ key }}[[:space:]]"
    text: "{{ key }} {{ item }}"
  - file: /etc/login.defs
    mode: "0444"
  - file: /etc/securetty
    content: |
      {{ root_terminals | lines }}
    mode: "0400"
  - file: /etc/profile.d/idle.sh
    content: |
      readonly TMOUT={{ idle_logout }}
      export TMOUT
    absent: "{{ not idle_logout }}"
  - package: libpam-ccreds
    absent: yes
  - package: libpam-passwdqc
  - file: /etc/security/faillock.conf
    content: |
      even_deny_root
      {{ lockout | lines("{key} = {value}") }}
  - each: '["faillock", "faillock-count"]'
    file: "/usr/share/pam-configs/{{ item }}"
    source: "{{ item }}"
    absent: "{{ not lockout }}"
    notify: update PAM
  - replace: /usr/share/pam-configs/passwdqc
    match: (pam_passwdqc\.so).*
    text: "\\1 {{ password_rules }}"
    notify: update PAM
  - run_handlers: yes
  # Users whose password has expired can still log in with a key.
  - replace: /etc/pam.d/common-account
    match: (pam_unix\.so).*
    text: \1 no_pass_expiry

  # ---- accounts
  - each: facts.services
    user: "{{ item.name }}"
    shell: /usr/sbin/nologin
    password: "{{ item.password ? '*' : '' }}"
  - each: facts.people
    when: item.password and item.name not in users.no_expiry
    user: "{{ item.name }}"
    password_expire_max: "{{ login.PASS_MAX_DAYS }}"
    password_expire_min: "{{ login.PASS_MIN_DAYS }}"
    password_expire_warn: "{{ login.PASS_WARN_AGE }}"
  - each: facts.people
    when: item.name not in users.open_homes
    directory: "{{ item.home }}"
    owner: "{{ item.name }}"
    mode: "0700"
  - directory: [/root, /boot]
    mode: "0700"
  - each: facts.logins
    file: ["{{ item.home }}/.rhosts", "{{ item.home }}/.netrc"]
    absent: yes
  - file: /etc/hosts.equiv
    absent: yes

  # ---- files
  - each: facts.passwd
    file: "{{ item }}"
    owner: root
    group: root
    mode: "0644"
  - each: facts.shadow
    file: "{{ item }}"
    owner: root
    group: shadow
    mode: "0640"
  - each: facts.cron_folders
    directory: "{{ item }}"
    mode: "0700"
  - file: /etc/crontab
    mode: "0600"
    when: facts.crontab
  - file: /usr/bin/su
    group: root
    mode: "0750"
    when: not su
  - each: facts.privileged
    when: item not in privileged.allowed or not privileged.only_allowed
    file: "{{ item }}"
    mode: a-s
  - each: facts.writable
    file: "{{ item }}"
    mode: go-w

handlers:
  update PAM: {command: [pam-auth-update, --package]}
