lookups: workspace
phases:
  - name: others
  - name: web
    when: {role: web}
    before: {on: {role: lb}, command: "echo 'disable server shop/{{ node.name }}' | socat - /run/haproxy/admin.sock; sleep 1"}
    after: {on: {role: lb}, command: "echo 'enable server shop/{{ node.name }}' | socat - /run/haproxy/admin.sock"}
