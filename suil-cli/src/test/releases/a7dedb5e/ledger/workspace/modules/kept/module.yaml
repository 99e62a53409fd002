resources:
  - {file: /srv/host/created, content: "new\n", notify: count}
  - {file: /srv/host/replaced, content: "new\n"}
  - {line: /srv/host/edited, text: k=new, match: ^k=}
  - {archive: /srv/host/app, url: "file:///srv/app.tar", checksum: "sha256:{{ sum }}"}
  - {command: 'echo ran >>"$HOST/built"', triggers: "1"}
handlers:
  count: {command: 'echo ran >>"$HOST/handled"'}
