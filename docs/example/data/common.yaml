# How to connect to every host. A role or a node can change this.
deployment:
  ssh_user: deploy
  ssh_accept_unknown_hosts: yes

# Every host has these modules. Roles add more.
modules:
  - base
  - node-exporter

# Lookups search every host, even if a run changes only some.
lookups: workspace

# The ready modules need no modules.yaml, and an unquoted no is false in every template.
edition: 2

# The canary goes first. If it fails, no other host is changed.
phases:
  - name: canary
    when: {label.ring: canary}
  - name: main
    parallel: 2

# For other tools: `suil export addresses`.
exports:
  addresses: '[.nodes[] | select(.role == "web") | {name, address: .deployment.ssh_host}]'
