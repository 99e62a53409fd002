a virtual machine:
  config: &example
    sysctl: !replace {net.ipv4.ip_forward: 1, kernel.gone: 1}
    kernel_modules: {squashfs: yes}
    login_defs: !replace {UMASK: "027"}
    faillock: {deny: 10}
  facts: &machine
    sysctl: {folders: {net.ipv4: 0}, files: [".ip_forward "]}
    file_systems: [ext4, udf]
    efi: {type: directory}
    sizes: [/dev/shm size=8G, /tmp size=1G]
    private_folders: [/root, /etc/cron.d]
    crontab: {type: file}
  state:
    file:
      /etc/login.defs: {content: "UMASK\t\t022\n"}
      /etc/pam.d/common-account: {content: "account [success=1 default=ignore] pam_unix.so \n"}
    sysctl:
      kernel/core_pattern: {value: core, writable: yes}
      net/ipv4/ip_forward: {value: 0, writable: yes}
    outputs: {mount: "- - yes\n"}

an applied host stays as it is:
  config: *example
  facts: *machine
  state: &applied
    from: applied
    file:
      /etc/login.defs: {content: "UMASK 027\n"}
      /etc/pam.d/common-account: {content: "account [success=1 default=ignore] pam_unix.so no_pass_expiry\n"}
    sysctl:
      kernel/core_pattern: {value: "|/bin/false", writable: yes}
      net/ipv4/ip_forward: {value: 1, writable: yes}
    outputs: {mount: "tmpfs rw,nosuid,nodev,noexec yes\n"}
  want: nothing

a module that is to be loaded or not:
  config: {kernel_modules: {squashfs: perhaps}}
  want:
    problems: [hardening.kernel_modules.squashfs]

the Red Hat family:
  os: redhat/9
  config:
    sysctl: !replace {}
    kernel_modules: !replace {}
    login_defs: !replace {UMASK: "027", PASS_MAX_DAYS: 60}
    no_setuid: !replace []
  facts: *machine
  state:
    file:
      /etc/login.defs: {content: "UMASK\t\t022\n"}
    sysctl:
      kernel/core_pattern: {value: core, writable: yes}
    outputs: {mount: "- - yes\n"}

apport does not start at the next boot:
  config: *example
  facts: {<<: *machine, apport: {type: file}}
  state:
    <<: *applied
    service.systemd: {apport.service: {file: enabled}}

neither does apport as an init script:
  config: *example
  facts: {<<: *machine, apport_script: {type: file}}
  state:
    <<: *applied
    service.systemd: {apport.service: {file: enabled}}
