releases: [trixie]
packages: [podman, crun, netavark, aardvark-dns, nftables]
pasts: [container-images]
steps:
  # The file was written without a reload of systemd.
  - before: |
      mkdir -p /etc/containers/systemd
      printf '%s\n' '[Container]' Image=localhost/shop:2 CgroupsMode=disabled '[Install]' WantedBy=multi-user.target \
        >/etc/containers/systemd/old.container
    files:
      modules/box/module.yaml: "resources: [{service: old, running: yes, enabled: yes}]"
    role: {modules: [box]}
    holds: podman exec systemd-old cat /version | grep 2
  - files:
      modules/box/data/main.yaml: "box: {tag: 1, setting: Image}"
      modules/box/module.yaml: |
        resources:
          - file: /etc/containers/systemd/box.container
            content: |
              [Container]
              {{ setting }}=localhost/shop:{{ tag }}
              PublishPort=8080:80
              CgroupsMode=disabled
              [Service]
              Restart=on-failure
              [Install]
              WantedBy=multi-user.target
            notify: restart box
          - {service: box, running: yes, enabled: yes}
          - run_handlers: yes
          - {http: "http://127.0.0.1:8080/version", timeout: 10}
    role: {modules: [box], box: {setting: Picture}}
    exit: 1
    says: [unsupported key 'Picture']
  - role: {modules: [box]}
    holds: curl -fsS --retry 5 --retry-all-errors http://127.0.0.1:8080/version | grep 1
  - role: {modules: [box], box: {tag: 2}}
    holds: curl -fsS --retry 5 --retry-all-errors http://127.0.0.1:8080/version | grep 2
  - role: {modules: [box], box: {tag: broken}}
    exit: 1
    says: [the shop cannot start]
