- file: {path: /srv/moving, state: directory}
- user: {name: "{{ item }}", groups: sudo, append: yes}
  loop: "{{ admins }}"
- copy: {dest: /srv/moving/networks, content: "{{ networks | join(' ') }} {{ db_port | default('closed') }}\n"}
  notify: collect
