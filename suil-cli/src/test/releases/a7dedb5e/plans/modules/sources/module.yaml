# Only for dry runs. The command comes first, so that the machine need not have the programs of the other items.
resources:
  - {command: "true", creates: /suil-released/prepared}
  - {archive: /suil-released/app, url: "file:///suil-released/app.tar", strip: 1, notify: restart example}
  - {git: /suil-released/tree, repository: /suil-released/repository, version: v1, depth: 1}
  - {wait_for: /suil-released/ready, timeout: 5}
  - {command: "echo later", only_if: test -e /suil-released/app}
