resources:
  - {line: /srv/host/authorized_keys, text: ssh-ed25519 AAAA ann, create: yes}
  - {line: /srv/host/authorized_keys, text: ssh-ed25519 BBBB bob, create: yes}
