resources:
  - file: /srv/host/site.conf
    template: site.conf
    notify: count
  - file: /srv/host/password
    content: "pw={{ password }}\n"
  - {line: /srv/host/ports, text: "{{ port }}", create: yes}
  - command: 'cp "$HOST/ready" "$HOST/started-{{ port }}"'
    unless: 'test -e "$HOST/started-{{ port }}"'
handlers:
  count: {command: 'echo ran >>"$HOST/handled"'}
