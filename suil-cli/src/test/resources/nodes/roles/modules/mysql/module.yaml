description: A MariaDB server with its users and databases
resources:
  - package: mariadb-server
    cache_valid_time: 86400
  - directory: /var/log/mysql
    owner: mysql
    group: adm
    notify: restart mariadb
  # Read after all files of the distribution, so its values win.
  - file: /etc/mysql/mariadb.conf.d/90-settings.cnf
    content: |
      {% for section in settings | dict2items %}
      [{{ section.key }}]
      {{ section.value | lines("{key} = {value}") }}
      {% endfor %}
    notify: restart mariadb
  - file: /root/.my.cnf
    content: |
      [client]
      user = root
      socket = /run/mysqld/mysqld.sock
    mode: "0600"
  - service: mariadb
    running: yes
    enabled: yes
  - run_handlers: yes

  # What an installation may bring, and nobody should use.
  - mariadb_user: ["@localhost", "@{{ host.hostname }}", root@%, "root@{{ host.hostname }}"]
    absent: yes
  - mariadb_database: test
    absent: yes

  - each: databases
    mariadb_database: "{{ key }}"
    charset: "{{ item.charset }}"
    collation: "{{ item.collation }}"
    absent: "{{ item.absent }}"
  - each: users
    mariadb_user: "{{ key }}"
    password: "{{ item.password }}"
    privileges: "{{ item.privileges }}"
    absent: "{{ item.absent }}"
