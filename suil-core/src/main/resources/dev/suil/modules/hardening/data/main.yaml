hardening:
  drop: []
  sysctl:
    # Files in folders that all users can write to
    fs.protected_hardlinks: 1
    fs.protected_symlinks: 1
    fs.protected_fifos: 1
    fs.protected_regular: 2
    fs.suid_dumpable: 0

    # Attacks on the kernel and on other processes
    kernel.dmesg_restrict: 1
    kernel.kptr_restrict: 2
    kernel.randomize_va_space: 2
    kernel.sysrq: 0
    kernel.unprivileged_bpf_disabled: 1
    kernel.yama.ptrace_scope: 2
    net.core.bpf_jit_harden: 2

    # Others cannot change the host's routes. Forwarding is off unless the host needs it, so it stays as it is
    net.ipv4.conf.all.accept_redirects: 0
    net.ipv4.conf.default.accept_redirects: 0
    net.ipv4.conf.all.secure_redirects: 0
    net.ipv4.conf.default.secure_redirects: 0
    net.ipv4.conf.all.send_redirects: 0
    net.ipv4.conf.default.send_redirects: 0
    net.ipv6.conf.all.accept_redirects: 0
    net.ipv6.conf.default.accept_redirects: 0
    net.ipv4.conf.all.accept_source_route: 0
    net.ipv4.conf.default.accept_source_route: 0
    net.ipv6.conf.all.accept_source_route: 0
    net.ipv6.conf.default.accept_source_route: 0
    net.ipv4.conf.all.shared_media: 1
    net.ipv4.conf.default.shared_media: 1

    # Forged packets
    net.ipv4.conf.all.rp_filter: 1
    net.ipv4.conf.default.rp_filter: 1
    net.ipv4.conf.all.log_martians: 1
    net.ipv4.conf.default.log_martians: 1
    net.ipv4.conf.all.arp_ignore: 1
    net.ipv4.conf.all.arp_announce: 2
    net.ipv4.icmp_echo_ignore_broadcasts: 1
    net.ipv4.icmp_ignore_bogus_error_responses: 1
    net.ipv4.icmp_ratelimit: 100
    net.ipv4.icmp_ratemask: 88089
    net.ipv4.tcp_rfc1337: 1
    net.ipv4.tcp_syncookies: 1
    net.ipv4.tcp_timestamps: 0

    # The host has a fixed IPv6 address, and does not ask routers for one
    net.ipv6.conf.all.accept_ra: 0
    net.ipv6.conf.default.accept_ra: 0
    net.ipv6.conf.default.accept_ra_defrtr: 0
    net.ipv6.conf.default.accept_ra_pinfo: 0
    net.ipv6.conf.default.accept_ra_rtr_pref: 0
    net.ipv6.conf.all.autoconf: 0
    net.ipv6.conf.default.autoconf: 0
    net.ipv6.conf.all.router_solicitations: 0
    net.ipv6.conf.default.router_solicitations: 0
    net.ipv6.conf.default.dad_transmits: 0
    net.ipv6.conf.default.max_addresses: 1
  kernel_modules:
    cramfs: no
    freevxfs: no
    hfs: no
    hfsplus: no
    jffs2: no
    squashfs: no
    udf: no
    vfat: no
    dccp: no
    rds: no
    sctp: no
    tipc: no
  mounts:
    /dev/shm: nosuid,nodev,noexec
  core_dumps: no
  login_defs:
    UMASK: "027"
    HOME_MODE: "0700"
    PASS_MAX_DAYS: 60
    PASS_MIN_DAYS: 7
    PASS_WARN_AGE: 7
    LOGIN_RETRIES: 5
    LOGIN_TIMEOUT: 60
    LOG_OK_LOGINS: yes
  pwquality:
    minlen: 12
    minclass: 3
  faillock:
    deny: 5
    unlock_time: 600
  no_setuid:
    - /usr/lib/openssh/ssh-keysign
    - /usr/sbin/pppd
    - /usr/bin/arping
    - /usr/bin/dotlockfile
    - /usr/bin/lockfile
    - /usr/bin/mail-lock
    - /usr/bin/mail-touchlock
    - /usr/bin/mail-unlock
    - /usr/bin/mtr
    - /usr/lib/eject/dmcrypt-get-device
    - /usr/lib/mc/cons.saver
    - /usr/lib/pt_chown
    - /usr/sbin/uuidd
