before_example: |
  printf '#!/bin/sh\ntouch /var/lib/index\n' >/usr/bin/build-index
  chmod +x /usr/bin/build-index
steps:
  - resources:
      - command: [touch, "/srv/types/command/a file"]
        creates: /srv/types/command/a file
        irreversible: yes
        affects: cron
      - command: cat >>output && echo "$COLOUR" >>output
        name: write the output
        chdir: /srv/types/command
        unless: test -e /srv/types/command/output
        environment: {COLOUR: blue}
        stdin: |
          from standard input
        timeout: 60
      - command: rm /srv/types/command/unwanted
        only_if: test -e /srv/types/command/unwanted
      - command: echo run >>/srv/types/command/runs
        triggers: [version, 1]
    state: cd /srv/types/command; ls; cat output runs
    expected: |
      a file
      output
      runs
      from standard input
      blue
      run
  - before: |
      rm "/srv/types/command/a file"
      touch /srv/types/command/unwanted /srv/types/command/old
    resources:
      - command: [touch, "/srv/types/command/a file"]
        creates: /srv/types/command/a file
      - command: rm /srv/types/command/unwanted
        only_if: test -e /srv/types/command/unwanted
      - command: rm /srv/types/command/old
        removes: /srv/types/command/old
      - command: echo run >>/srv/types/command/runs
        triggers: [version, 2]
    state: cd /srv/types/command; ls; cat runs
    expected: |
      a file
      output
      runs
      run
      run
remains: |
  a file
  output
  runs
  from standard input
  blue
  run
