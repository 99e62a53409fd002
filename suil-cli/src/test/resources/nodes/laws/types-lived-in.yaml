# The resource types themselves, on a host that was changed by hand.
pasts: [hand-made-fstab, hand-made-sysctl, locked-files, socket-unit, provided-package]
works: |
  findmnt /srv/cache
  systemctl -q is-active ssh
steps:
  - role: {modules: [own]}
    files:
      modules/own/module.yaml:
        resources:
          - {file: /srv/locked/free, content: new}
          - {file: /srv/locked/fixed, content: new}
          - {line: /srv/locked/log, text: new}
          - {file: /srv/frozen/new, content: new}
          - {directory: /srv/frozen/a/b}
    plan:
      - /srv/locked/fixed is immutable
      - /srv/locked/log is append-only
      - "file /srv/frozen/new would fail: /srv/frozen is on a read-only file system"
      - "directory /srv/frozen/a/b would fail: /srv/frozen is on a read-only file system"
    exit: 1
    holds: test ! -e /srv/locked/free
  - files:
      modules/own/module.yaml:
        resources:
          - {mount: /srv/cache, device: tmpfs, type: tmpfs, options: "size=8m,noatim"}
    exit: 1
    says: [noatim, the next boot would fail]
  - before: touch '/srv/a b.1'
    files:
      modules/own/module.yaml:
        resources:
          - {mount: /srv/cache, device: tmpfs, type: tmpfs, options: "size=8m,noatime"}
          - {mount: /srv/swap, type: swap, absent: yes}
          - {sysctl: net.ipv4.tcp_syncookies, value: 1}
          - {command: touch /srv/ran, creates: /srv/a b.*}
          - {service: greeter, enabled: yes}
          - {package: [tree, awk]}
    plan: [installing tree removes tree-clone]
    holds: |
      test "$(grep -c /srv/cache /etc/fstab)" = 1
      ! grep swap /etc/fstab || exit 1
      test ! -e /srv/ran
      systemctl is-enabled greeter.socket
      tree --version
