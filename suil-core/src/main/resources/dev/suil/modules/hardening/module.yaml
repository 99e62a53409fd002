description: Kernel settings, logins and files that make a host harder to attack, as the dev-sec baseline requires
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04, redhat/9, redhat/10, fedora]
facts:
  container: {command: [systemd-detect-virt, --container]}
  sysctl: {command: "{% include 'kernel-settings.sh' %}\n", output: json}
  # The next boot also needs those in /etc/fstab that are not mounted now.
  file_systems:
    command: |
      [ ! -f /etc/fstab ] || exec </etc/fstab
      exec awk '$1 !~ /^#/ { print $3 }' /proc/mounts -
    output: lines
  sizes: {command: [awk, '$1 !~ /^#/ && match($4, /size=[^,]*/) { print $2, substr($4, RSTART, RLENGTH) }', /etc/fstab], output: lines}
  efi: {path: /sys/firmware/efi}
  private_folders: {command: "readlink -e /root; exec find /etc -maxdepth 1 -type d -name 'cron.*'", output: lines}
  modprobe: {path: /etc/modprobe.d}
  crontab: {path: /etc/crontab}
  apport: {path: /usr/lib/systemd/system/apport.service}
  apport_script: {path: /etc/init.d/apport}
  pwquality:
    command: |
      {% include "suil/wrote.sh" +%}
      {% include "kept.sh" +%}
      kept /etc/security/pwquality.conf ''
    output: lines
  faillock:
    command: |
      {% include "suil/wrote.sh" +%}
      {% include "kept.sh" +%}
      kept /etc/security/faillock.conf ''
    output: lines
vars:
  interfaces: /etc/sysctl.d/99-hardening-interfaces.conf
  replaced_pwquality: '({{ pwquality | keys | merge(drop) | join(" ") | split | map("regex_escape") | join("|") }})([\s=]|$)'
  kept_pwquality: '{{ facts.pwquality | default([]) | reject("match", replaced_pwquality) | list }}'
  replaced_faillock: '({{ faillock | keys | merge(drop) | join(" ") | split | map("regex_escape") | join("|") }})([\s=]|$)'
  kept_faillock: '{{ facts.faillock | default([]) | reject("match", replaced_faillock) | list }}'
resources:
  - risk: hardening can stop what this host uses
    command: |
      {% if sysctl.get("net.ipv4.conf.all.rp_filter") | string == "1" %}
      [ "$(cat /proc/sys/net/ipv4/conf/all/rp_filter)" = 1 ] || [ "$({ ip rule; ip route show default; } | wc -l)" -le 4 ] ||
        echo 'it has routing rules or several default routes, and net.ipv4.conf.all.rp_filter: 1 drops packets that take another way back'
      {% endif %}
      {% if sysctl.get("net.ipv4.ip_forward") | string == "0" %}
      [ "$(cat /proc/sys/net/ipv4/ip_forward)" = 0 ] || echo 'it forwards packets, and net.ipv4.ip_forward: 0 ends that'
      {% endif %}
      for name in {% for name, allowed in kernel_modules.items() if not allowed %}{{ name | sh }} {% endfor %}; do
        [ ! -e "/sys/module/$name/refcnt" ] || grep -qsw "$name" /proc/filesystems /etc/modprobe.d/hardening.conf ||
          echo "the kernel module $name is loaded, and cannot be loaded after a reboot"
      done
  - risk: the host has its own rules for passwords
    command: |
      {% include "suil/wrote.sh" +%}
      {% include "kept.sh" +%}
      dropped={{ drop | lines("{value}=-") | split | join(" ") | sh }}
      report /etc/security/pwquality.conf "$dropped "{{ pwquality | without(["badwords"]) | lines("{key}={value}") | split | join(" ") | sh }}{{ "' badwords='" if "badwords" in pwquality }}
      report /etc/security/faillock.conf "$dropped "{{ faillock | lines("{key}={value}") | split | join(" ") | sh }}
  # Lists hosts whose users can log in without a password.
  - file: /etc/hosts.equiv
    absent: yes
  - package: [inetutils-inetd, inetutils-telnetd, nis, openbsd-inetd, prelink, rsh-server, telnetd, tftpd, tftpd-hpa, xinetd, ypserv]
    when: os.family != "redhat"
    absent: yes
    purge: yes
  - package: [rsh-server, telnet-server, tftp-server, xinetd, ypbind, ypserv]
    when: os.family == "redhat"
    absent: yes

  # ---- kernel
  # Ubuntu's crash reporter switches core dumps on at each boot. Stopping it would write the kernel's settings too.
  - service: apport
    when: (facts.apport or facts.apport_script) and not core_dumps
    enabled: no
  - each: sysctl
    when: ((key | splitext | last) ~ " ") in facts.sysctl.files[facts.sysctl.folders[key | splitext | first]]
    sysctl: "{{ key }}"
    # The link-local address would be the only one.
    value: "{{ 16 if key == 'net.ipv6.conf.default.max_addresses' and item | string == '1' and facts.sysctl.router else [item] | lines }}"
  # `default` only reaches interfaces that appear later.
  - file: "{{ interfaces }}"
    content: |-
      {% for name, value in sysctl.items() %}
      {% if ".conf.default." in name and ("_redirects" in name or "_source_route" in name)
          and ((name | splitext | last) ~ " ") in facts.sysctl.files[facts.sysctl.folders[name | splitext | first]] %}
      {{ name | replace(".default.", ".*.") | replace(".", "/") }} = {{ [value] | lines }}
      {% endif %}
      {% endfor %}
    notify: set interfaces
  - directory: /etc/modprobe.d
    when: not facts.modprobe or facts.modprobe.type != "link"
  - file: /etc/modprobe.d/hardening.conf
    content: |-
      {% for name, allowed in kernel_modules.items() %}
      {% if not allowed and name not in facts.file_systems and not (facts.efi and name == "vfat") %}
      install {{ name }} /bin/false
      {% endif %}
      {% endfor %}
  - when: not facts.container
    resources:
      - each: mounts
        mount: "{{ key }}"
        device: tmpfs
        type: tmpfs
        # A size that the host has already stays.
        options: "{{ item }}{% for line in facts.sizes | default([]) %}{% if line | split | first == key and 'size=' not in item %},{{ line | split | last }}{% endif %}{% endfor %}"
        mounted: yes
      - package: '{{ "audit" if os.family == "redhat" else "auditd" }}'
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
    group: '{{ "root" if os.family == "redhat" else "shadow" }}'
    mode: '{{ "0000" if os.family == "redhat" else "0640" }}'
  - each: facts.private_folders
    directory: "{{ item }}"
    mode: "0700"
  - file: /etc/crontab
    mode: "0600"
    follow: yes
    when: facts.crontab
  # dpkg keeps this when it updates the program. After an update with rpm, the next apply repeats it.
  - each: no_setuid
    command: '{{ "chmod ug-s" if os.family == "redhat" else "dpkg-statoverride --force-statoverride-add --update --add root root 0755" }} {{ item | sh }}'
    name: no setuid for {{ item }}
    only_if: "test -u {{ item | sh }} || test -g {{ item | sh }}"

  # ---- logins and passwords
  - each: login_defs
    # There, an expired password also ends logins with a key.
    when: not (os.family == "redhat" and key == "PASS_MAX_DAYS" and item | string == "60")
    line: /etc/login.defs
    match: "^#?{{ key }}[[:space:]]"
    firstmatch: no # The last line wins.
    text: "{{ key }} {{ [item] | lines }}"
  - package: '{{ "libpwquality" if os.family == "redhat" else "libpam-pwquality" }}'
  - file: /etc/security/pwquality.conf
    content: |
      #jinja2: keep_trailing_newline: True
      {% if kept_pwquality %}
      # Kept from the host's own file
      {{ kept_pwquality | lines }}

      {% endif %}
      {{ pwquality | lines("{key} = {value}") }}
  - file: /etc/security/faillock.conf
    content: |
      #jinja2: keep_trailing_newline: True
      {% if kept_faillock %}
      # Kept from the host's own file
      {{ kept_faillock | lines }}

      {% endif %}
      {{ faillock | lines("{key} = {value}") }}
  - when: os.family != "redhat"
    resources:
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
      - assert: PAM counts wrong passwords
        when: faillock.get("deny") | string != "0"
        command: grep -q '^[^#]*pam_faillock' /etc/pam.d/common-auth
        message: >-
          /etc/pam.d/common-auth was edited by hand, so pam-auth-update leaves it alone: add pam_faillock there, or run
          pam-auth-update --force, or set faillock.deny to 0
  - when: os.family == "redhat" and faillock.get("deny") | string != "0"
    resources:
      - command: [authselect, enable-feature, with-faillock]
        name: count wrong passwords
        only_if: authselect check && ! grep -q '^[^#]*pam_faillock' /etc/pam.d/password-auth
      - assert: PAM counts wrong passwords
        command: grep -q '^[^#]*pam_faillock' /etc/pam.d/password-auth
        message: >-
          authselect does not manage /etc/pam.d: add pam_faillock there, or choose a profile with authselect select, or
          set faillock.deny to 0
        optional: yes

handlers:
  # systemd-sysctl spares the interfaces that have their own setting.
  set interfaces:
    command: |
      cd /proc/sys && [ -x /lib/systemd/systemd-sysctl ] || exit 0
      set -- $(for path in $(cut -d ' ' -f 1 {{ interfaces }}); do [ ! -w "$path" ] || echo "--prefix=/$path"; done)
      [ $# = 0 ] || /lib/systemd/systemd-sysctl "$@"
  update PAM: {command: [pam-auth-update, --package]}
