# The shop of the past `shop-in-use`, built by Ansible. It also has one site exactly as own-shop.txt declares it.
# Each word `theirs-NAME` marks bytes that suil has not written.
- hosts: all
  remote_user: deploy
  become: yes
  gather_facts: no
  vars:
    staff: [ann, lee, kim]
  tasks:
    - file: {path: /root/people, state: directory, mode: "0700"}
    - command: ssh-keygen -q -t ed25519 -N '' -C {{ item }} -f /root/people/{{ item }}
      loop: "{{ staff + ['max'] }}"
    - command: openssl passwd -6 -salt pepper {{ item }}-secret
      loop: "{{ staff }}"
      register: hashes
    - user: {name: "{{ item.item }}", shell: /bin/bash, password: "{{ item.stdout }}"}
      loop: "{{ hashes.results }}"
    - file: {path: "/home/{{ item }}/.ssh", state: directory, owner: "{{ item }}", group: "{{ item }}", mode: "0700"}
      loop: "{{ staff }}"
    - copy:
        src: /root/people/{{ item }}.pub
        remote_src: yes
        dest: /home/{{ item }}/.ssh/authorized_keys
        owner: "{{ item }}"
        group: "{{ item }}"
        mode: "0600"
      loop: "{{ staff }}"
    - user: {name: ann, groups: [sudo], append: yes}
    - copy: {dest: /etc/sudoers.d/lee, content: "lee ALL=(ALL) NOPASSWD: ALL\n", mode: "0440"}
    - blockinfile: {path: /etc/sudoers.d/team, create: yes, mode: "0440", block: "# theirs-rules\nkim ALL=(ALL) NOPASSWD: ALL"}
    - replace: {path: /etc/pam.d/common-auth, regexp: pam_unix.so, replace: pam_unix.so nodelay}
    - lineinfile: {path: /etc/pam.d/common-session, regexp: pam_systemd, state: absent}

    - file: {path: "/srv/store/releases/{{ item }}", state: directory}
      loop: [1, 2]
    - copy: {dest: "/srv/store/releases/{{ item.0 }}", content: "{{ item.1 }}\n", mode: "0644"}
      loop:
        - [1/index.html, shop theirs-page1]
        - [2/index.html, shop theirs-page2]
        - [1/app.conf, theirs-settings1]
        - [2/app.conf, theirs-settings2]
        - [2/robots.txt, theirs-robots]
    - file: {path: /srv/store/current, src: releases/1, state: link}
    - file: {path: /opt/site, state: directory}
    - file: {path: /opt/site/uploads, state: directory, owner: www-data}
    - copy: {dest: /opt/site/index.html, content: "site\n", mode: "0644"}
    - file: {path: /etc/nginx/sites-enabled/default, state: absent}
    - copy: {dest: /etc/nginx/conf.d/store.conf, content: "server { listen 8081; root /srv/store/current; }\n", mode: "0644"}
    - copy: {dest: /etc/nginx/conf.d/pages.conf, content: "server { listen 80; root /opt/site; }\n", mode: "0644"}
      when: own_modules | bool
    - service: {name: nginx, state: restarted}

    - command:
        cmd: runuser -u postgres -- psql -q -v ON_ERROR_STOP=1
        chdir: /
        stdin: |
          CREATE ROLE shop LOGIN PASSWORD 'shop-secret';
          CREATE ROLE report LOGIN PASSWORD 'report-secret';
          CREATE DATABASE orders OWNER shop;
          \c orders
          ALTER DEFAULT PRIVILEGES FOR ROLE shop GRANT SELECT ON TABLES TO report;
    - copy:
        dest: /etc/mysql/mariadb.conf.d/60-shop.cnf
        content: "[mysqld]\nbind-address = *\nskip-name-resolve\ninnodb_log_file_size = 8M\n"
        mode: "0644"
    - service: {name: mariadb, state: restarted}
    - command:
        cmd: mariadb
        stdin: |
          CREATE DATABASE orders;
          GRANT ALL ON orders.* TO shop@'127.0.0.1' IDENTIFIED BY 'shop-secret';
          GRANT ALL ON orders.* TO shop@'{{ inventory_hostname }}' IDENTIFIED BY 'shop-secret';
          GRANT SELECT ON orders.* TO report@'127.0.0.1' IDENTIFIED BY 'report-secret';
