- hosts: web
  become: yes
  roles:
    - {role: common, admins: [ann]}
    - {role: db}
    - {role: site}
    - {role: certificate}
    - {role: app}
  handlers:
    - &collect {name: collect, shell: "cat /srv/moving/networks /etc/nginx/app.conf >>/srv/moving/collected 2>&1; true"}

- hosts: jump
  become: yes
  roles:
    - {role: common, admins: "{{ operators }}"}
  handlers: [*collect]
