# Writes a workspace with three phases. /run/broken makes a node fail, and /run/hold makes it wait.
set -eu
mkdir -p data/nodes data/roles modules/app
cat >data/common.yaml <<'YAML'
# confirm is shorter than its default, like the timeouts of this Slurm.
deployment: {ssh_user: deploy, confirm: 25}
phases:
  - {name: web, when: {node: "web-*"}}
  - {name: unused, when: {node: "lb-*"}}
  - {name: rest}
YAML
echo 'modules: [app]' >data/roles/app.yaml
for node in web-01 web-02 web-03 db-01; do
  echo 'role: app' >"data/nodes/$node.example.com.yaml"
done
cat >modules/app/module.yaml <<'YAML'
resources:
  - command: date +%s%N >/run/started; while [ -e /run/hold ]; do sleep 1; done; test ! -e /run/broken && touch /run/passed
    creates: /run/passed
  - command: date +%s%N >/run/done
    creates: /run/done
YAML
