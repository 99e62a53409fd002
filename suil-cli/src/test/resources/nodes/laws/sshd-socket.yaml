pasts: [ssh-socket]
works:
  outside: ssh -F "$SSH_CONFIG" "$NODE" true
steps:
  - role: {modules: [sshd]}
    holds:
      outside: '! ssh -F "$SSH_CONFIG" -l root "$NODE" true'
