description: A MariaDB server with its databases and users
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
facts:
  accounts:
    command: |
      {% include "local-login.sh" +%}
      suil_local_mariadb 'mysql mariadb-client' mariadb --no-defaults \
        -BNe "SELECT CONCAT(User, '@', Host) FROM mysql.user"
    output: lines
vars:
  others: "{{ clients | without(['127.0.0.1', '::1']) }}"
  # MariaDB knows networks only with their mask.
  hosts: "{{ ['localhost'] | merge(clients) | unique(case_sensitive=true) | join(' ') | replace('/8', '/255.0.0.0') | replace('/16', '/255.255.0.0') | replace('/24', '/255.255.255.0') | split }}"
  accounts: "{% for user in users %}{% for host in hosts %}{{ user }}@{{ host }} {% endfor %}{% endfor %}"
  login: "{% include 'local-login.sh' %}\n"
  file: /etc/mysql/mariadb.conf.d/90-settings.cnf
  port: '{{ settings.get("port") }}'
  folder_text: '{% include "folders" %}'
  folders: "{{ folder_text | from_yaml }}"
  has_secret: "{{ (settings | json) is secret }}"
resources:
  - risk: MariaDB leaves its databases behind
    needs_review: yes
    command: |
      file={{ file }} new={{ folders.datadir | default("") | sh }}
      {% include "suil/service-checks.sh" +%}
      {% include "moved-data.sh" +%}
  - risk: the MariaDB server has settings of its own
    command: |
      file={{ file }} port={{ (3306 if port is empty else port) | sh }}
      address={{ "other" if others or settings.get("bind-address") or settings.get("bind_address") else "127.0.0.1" }}
      {% include "moving-in.sh" +%}
  - package: mariadb-server
  - file: /usr/local/sbin/mariadb-dump-local
    content: |
      #!/bin/sh
      {% include "local-login.sh" +%}
      suil_local_mariadb 'mysqldump mariadb-dump' mariadb-dump "$@" --max-allowed-packet=1G
    mode: "0755"
  - file: /usr/local/sbin/mariadb-restore
    content: |
      #!/bin/sh
      {% include "local-login.sh" +%}
      {% include "suil/restore-options.sh" +%}
      {% include "restore-checks.sh" +%}
      {% include "restore-definers.sh" +%}
      {% include "restore.sh" +%}
    mode: "0755"
  - when: folders.datadir is defined
    name: copy the new MariaDB server to its folder
    command: |
      new={{ folders.datadir | sh }}
      {% include "suil/service-checks.sh" +%}
      {% include "first-copy.sh" +%}
    creates: "{{ folders.datadir | regex_replace('/+(?=/|$)', '') }}/mysql"
  - file: "{{ file }}"
    template: settings.cnf
    group: '{{ "mysql" if has_secret }}'
    mode: '{{ "0640" if has_secret else "0644" }}'
    # suil would put the path into the format of a printf too.
    validate: |
      {{ login | replace("'%s", "'%''s") }}
      {% if folders or port | int(0) < 1024 %}
      {% include "suil/service-checks.sh" +%}
      suil_can_listen mariadb {{ port | sh }} || exit
      {% endif %}
      {% for folder in folders.values() %}
      suil_can_write mariadb {{ folder | sh }} || exit
      {% endfor %}
      {% include "check.sh" +%}
      ! errors --defaults-file=%s | grep . >&2
    notify: restart mariadb
  - run_handlers: yes
  - service: mariadb
    running: yes
    enabled: yes
  - assert: MariaDB runs with its settings
    command: |
      file={{ file }}
      {% include "local-login.sh" +%}
      {% include "in-force.sh" +%}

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
    revoke: yes
    absent: "{{ item.absent }}"
  # Hosts that no longer ask for access lose it.
  - each: facts.accounts
    when: (item | regex_replace("@[^@]*$", "")) in users and item not in (accounts | split)
    mariadb_user: "{{ item }}"
    password: '{{ users[item | regex_replace("@[^@]*$", "")].password }}'
    privileges: '{{ users[item | regex_replace("@[^@]*$", "")].privileges }}'
    absent: '{{ users[item | regex_replace("@[^@]*$", "")].absent }}'
    revoke: yes
    replaced_by: "{{ hosts }}"

handlers:
  restart mariadb:
    command: |
      {% include "local-login.sh" +%}
      {% include "check.sh" +%}
      {% include "restart.sh" +%}
