# A new server from a minimal image.
pasts: [no-tar, no-curl, still-booting]
steps:
  - before: echo old >/etc/a.conf; chmod 640 /etc/a.conf
    role: {modules: [own]}
    files:
      modules/own/module.yaml:
        resources:
          - {file: /etc/a.conf, content: a}
          - {file: /etc/b.conf, content: "", mode: "0600"}
          - {file: /etc/c.conf, content: c}
    plan: [file /etc/a.conf]
    holds: |
      test "$(cat /etc/a.conf /etc/b.conf /etc/c.conf)" = ac
      test "$(stat -c %a /etc/a.conf /etc/b.conf /etc/c.conf | xargs)" = '640 600 644'
  - before: touch /srv/app.tar
    files:
      modules/own/module.yaml:
        resources:
          - {file: /etc/a.conf, content: changed}
          - file: /srv/download
            url: http://127.0.0.1/download
            checksum: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
          - {http: "http://127.0.0.1/"}
          - {archive: /srv/app, url: "file:///srv/app.tar"}
    exit: 1
    plan:
      - "archive /srv/app would fail: tar is not installed"
      - "http http://127.0.0.1/ would fail: curl or wget is not installed"
      - "file /srv/download would fail: curl or wget is not installed"
  # The host undoes a lock-out.
  - files:
      modules/own/module.yaml:
        resources:
          - {file: /etc/a.conf, content: changed}
          - {file: /etc/c.conf, content: changed}
          - {file: /etc/sudoers.d/deploy, content: "deploy ALL=(ALL) ALL\n", mode: "0440"}
    exit: 1
    says: [logging in works again]
