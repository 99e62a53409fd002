items:
  - {run_handlers: yes}
edits: |
  run_handlers: yes, only: (restart a|restart b)
host_edits: |
  run_handlers: yes, only: (restart a|restart b)
# The service copies its settings when it starts. The command after it needs the copy of the new ones.
steps:
  - before: |
      printf '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/cp %s/settings %s/used\n' \
        /srv/types/run_handlers /srv/types/run_handlers >/usr/lib/systemd/system/types-handled.service
      systemctl daemon-reload
    resources:
      - file: /srv/types/run_handlers/settings
        content: "one\n"
        notify: restart types-handled
      - run_handlers: true
      - command: cat used >>seen
        chdir: /srv/types/run_handlers
        triggers: one
    state: cat /srv/types/run_handlers/seen
    expected: |
      one
  - resources:
      - file: /srv/types/run_handlers/settings
        content: "two\n"
        notify: restart types-handled
      - {run_handlers: true, only: restart types-handled}
      - command: cat used >>seen
        chdir: /srv/types/run_handlers
        triggers: two
    state: cat /srv/types/run_handlers/seen
    expected: |
      one
      two
remains: |
  one
