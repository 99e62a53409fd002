releases: [trixie]
pasts: [ubuntu]
steps:
  - role: {modules: [own]}
    files:
      modules/own/module.yaml:
        resources:
          - {file: /etc/worker, content: exec sleep infinity, notify: restart worker}
          - &unit
            file: /etc/systemd/system/worker.service
            content: "[Service]\nExecStart=/bin/sh /etc/worker\n[Install]\nWantedBy=multi-user.target\n"
          - &service {service: worker, running: yes, enabled: yes}
    holds: systemctl is-active worker && grep infinity /etc/worker
  - files: &crash
      modules/own/module.yaml:
        resources: [{file: /etc/worker, content: sleep 2; exit 1, notify: restart worker}, *unit, *service]
    exit: 1
  # The same without GNU's programs.
  - before: rm /usr/bin/gnu*
    files: *crash
    exit: 1
