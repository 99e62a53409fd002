# How suil connects to every node. A role or a node overrides any of it with its own deployment.
deployment: {}
#  ssh_user: deploy
#  ssh_accept_unknown_hosts: yes

# A !LOOKUP reads values of other nodes. It searches every node of the workspace, whichever nodes a run applies. With 'run' it
# searches only the nodes of the run, so that a run of one role writes files without the others.
lookups: workspace

# The ready modules need no modules.yaml, and an unquoted no is false in every template.
edition: 2

# Encrypted values are written as valid YAML, which editors and formatters can read.
secret_syntax: yaml

# Which files below data/ make up the data of a node, lowest first. A missing file adds nothing.
hierarchy:
  - os/{family}/{release}.yaml
  - modules/{module}.yaml
  - roles/{role}.yaml
  - nodes/{node}.yaml
