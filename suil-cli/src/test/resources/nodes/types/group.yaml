items:
  - {group: shop, gid: 2000}
  - {group: g}
  - {group: team, members: [root, daemon]}
edits: |
  group: a, gid: (1|2), system: (no|yes)
  group: a, members: (c|d)
  group: a, absent: (no|yes)
host_edits: |
  group: NAME, gid: (3NUMBER|4NUMBER)
    ask: getent group NAME
  group: NAME, members: (daemon|bin)
    ask: getent group NAME | cut -d : -f 4
  group: NAME, system: (no|!yes)
  group: NAME, absent: (no|yes)
steps:
  - resources:
      - group: printers
        gid: 3301
      - group: daemons
        system: true
    state: |
      getent group printers
      [ "$(getent group daemons | cut -d : -f 3)" -lt 1000 ] && echo system
    expected: |
      printers:x:3301:
      system
  - before: groupmod -g 3302 printers
    resources:
      - group: printers
        gid: 3301
    state: getent group printers
    expected: |
      printers:x:3301:
  - before: gpasswd -M bin,sys printers
    resources:
      - group: printers
        members: [sys, lp]
    state: getent group printers
    expected: |
      printers:x:3301:lp,sys
  - resources:
      - group: [printers, daemons]
        absent: true
    state: getent group printers daemons || true
    expected: ""
