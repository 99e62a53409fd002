- copy: {dest: /srv/moving/db, content: "{{ db_port }} {{ db_password }}\n", mode: "0600"}
  notify: collect
