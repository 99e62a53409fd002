description: An SSH server and client with strong algorithms, for users with keys
resources:
  - package: [openssh-server, openssh-client]

  - file: /etc/ssh/sshd_config
    template: sshd_config
    mode: "0600"
    notify: restart ssh
  - file: /etc/ssh/revoked_keys
    content: |
      {{ revoked_keys | lines }}
    mode: "0600"
  - file: /etc/ssh/user_ca_keys
    content: |
      {{ user_ca_keys | lines }}
    absent: "{{ not user_ca_keys }}"
  - when: user_ca_keys
    resources:
      - directory: /etc/ssh/principals
      - each: principals
        file: "/etc/ssh/principals/{{ key }}"
        content: |
          {{ item | lines }}
  - file: /etc/ssh/ssh_config
    template: ssh_config

  # The message of the day names the version of the system.
  - line: /etc/pam.d/sshd
    match: ^session.*pam_motd\.so
    absent: yes

  - command: |
      ssh-keygen -q -t rsa -b {{ rsa_bits }} -N "" -f /etc/ssh/new_rsa_key
      mv /etc/ssh/new_rsa_key.pub /etc/ssh/ssh_host_rsa_key.pub
      mv /etc/ssh/new_rsa_key /etc/ssh/ssh_host_rsa_key
    name: a new RSA host key
    unless: ssh-keygen -l -f /etc/ssh/ssh_host_rsa_key | grep -q "^{{ rsa_bits }} "
    notify: restart ssh
  - command: |
      awk '$5 >= {{ group_bits }}' /etc/ssh/moduli >/etc/ssh/moduli.new && mv /etc/ssh/moduli.new /etc/ssh/moduli
    name: remove small Diffie-Hellman groups
    only_if: awk '$5 < {{ group_bits }} { found = 1 } END { exit !found }' /etc/ssh/moduli

  - service: ssh.socket
    running: no
    masked: yes
  - service: ssh
    running: yes
    enabled: yes
