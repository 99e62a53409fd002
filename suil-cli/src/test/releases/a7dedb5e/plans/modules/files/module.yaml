# Only for dry runs: the folder is missing on every machine, so the plan is always the same.
resources:
  - {directory: /suil-released, mode: "0755"}
  - {file: /suil-released/plain, content: "a\n"}
  - {file: /suil-released/secret, content: "{{ password }}", mode: "0600"}
  - {link: /suil-released/link, target: plain}
  - {file: /suil-released/checked, content: "b\n", validate: "test -s %s"}
  - {line: /suil-released/lines, text: c, create: yes}
  - {block: /suil-released/blocks, content: d, create: yes}
