firewall:
  policy: drop
  unit: suil-firewall
  open:
    ssh: {}
