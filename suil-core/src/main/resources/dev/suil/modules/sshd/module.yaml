description: An SSH server that accepts only keys, and strong algorithms for server and client
facts:
  # The user that suil logs in with; nothing if it runs on this host itself
  login: {command: 'echo "${SUDO_USER:-${SSH_CONNECTION:+$(id -un)}}"'}
resources:
  - package: [openssh-server, openssh-client]
  - file: /etc/ssh/sshd_config
    template: sshd_config
    mode: "0600"
    validate: |
      sshd -t -f %s || exit
      {% if facts.login and (users or groups) %}
      for name in {{ users | sh }}; do
        [ "$name" != {{ facts.login | sh }} ] || exit 0
      done
      for group in {{ groups | sh }}; do
        ! id -nG {{ facts.login | sh }} | tr ' ' '\n' | grep -qxF "$group" || exit 0
      done
      echo {{ facts.login | sh }}, the user of suil, could not log in any more: add it to sshd.users >&2
      exit 1
      {% endif %}
    notify: reload ssh
  - file: /etc/ssh/ssh_config.d/00-client.conf
    content: |
      Host *
          {{ client | lines("{key} {value}") | indent }}

  # The socket would listen on a different port from the server. A server that it started keeps that port.
  - service: ssh.socket
    running: no
    enabled: no
    notify: restart ssh
  - service: ssh
    running: yes
    enabled: yes
