- {command: uname -s, register: system, changed_when: false}
- copy: {dest: /etc/nginx/app.conf, content: "location /app { return 200 '{{ system.stdout }} {{ db_port }}'; }\n"}
  notify: [restart the server, collect]
