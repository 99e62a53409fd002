steps:
  - role: {modules: [sshd]}
    files:
      data/roles/behind.yaml: {modules: []}
      data/nodes/behind.yaml: {role: behind, deployment: {connector: none, ssh_proxy_jump: "ann@web-01.example.com,web-03.example.com"}}
    holds: {outside: 'ssh -F "$SSH_CONFIG" -W 127.0.0.1:22 "$NODE" </dev/null | grep ^SSH-2.0'}
  # No node is behind it any more.
  - files:
      data/nodes/behind.yaml: {role: behind, deployment: {connector: none}}
    plan: [+AllowTcpForwarding no]
    holds: {outside: 'ssh -F "$SSH_CONFIG" -W 127.0.0.1:22 "$NODE" </dev/null 2>&1 | grep "administratively prohibited"'}
