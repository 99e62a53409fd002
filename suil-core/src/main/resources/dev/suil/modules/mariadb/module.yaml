description: A MariaDB server with its databases and users
facts:
  accounts:
    command: |
      {% include "local-login.sh" %}
      suil_local_mariadb 'mysql mariadb-client' mariadb --no-defaults \
        -BNe "SELECT CONCAT(User, '@', Host) FROM mysql.user WHERE User IN ('{{ users | keys | join("', '") }}')"
    output: lines
vars:
  others: "{{ clients | without(['127.0.0.1', '::1']) }}"
  # MariaDB knows networks only with their mask.
  hosts: "{{ ['localhost'] | merge(clients) | unique | join(' ') | replace({'/8': '/255.0.0.0', '/16': '/255.255.0.0', '/24': '/255.255.255.0'}) | split }}"
  accounts: "{% for user in users %}{% for host in hosts %}{{ user.key }}@{{ host }} {% endfor %}{% endfor %}"
resources:
  - package: mariadb-server
  - file: /usr/local/sbin/mariadb-dump-local
    content: |
      #!/bin/sh
      {% include "local-login.sh" %}
      suil_local_mariadb 'mysqldump mariadb-dump' mariadb-dump "$@"
    mode: "0755"
  - file: /etc/mysql/mariadb.conf.d/90-settings.cnf
    content: |
      # Changes made here by hand are undone by the next apply.
      [mysqld]
      {{ {"bind-address": others ? "*" : "127.0.0.1"} | merge(settings) | lines("{key} = {value}") }}
    mode: "0644"
    validate: "! mariadbd --defaults-file=%s --user=mysql --verbose --help 2>&1 >/dev/null | grep 'ERROR' >&2"
    notify: restart mariadb
  - service: mariadb
    running: yes
    enabled: yes
  - run_handlers: yes

  - each: databases
    mariadb_database: "{{ key }}"
    charset: "{{ item.charset }}"
    collation: "{{ item.collation }}"
    absent: "{{ item.absent }}"
    remove_data: "{{ item.remove_data }}"
  - each: users
    mariadb_user: "{{ hosts | lines(key ~ '@{value}') | split }}"
    password: "{{ item.password }}"
    privileges: "{{ item.privileges }}"
    absent: "{{ item.absent }}"
  # Hosts that no longer ask for access lose it.
  - mariadb_user: "{{ facts.accounts | default([]) | without(accounts | split) }}"
    absent: yes
