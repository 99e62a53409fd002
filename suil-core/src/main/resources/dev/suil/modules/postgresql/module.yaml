description: A PostgreSQL server with its databases and users
vars:
  cluster: "/etc/postgresql/{{ version }}/main"
  data: "/var/lib/postgresql/{{ version }}/main"
  server: "postgresql@{{ version }}-main"
  others: "{{ clients | without(['127.0.0.1', '::1']) }}"
  locales: "{% for database in databases %}{{ database.value.locale }} {% endfor %}"
  client: |
    cluster={{ version }}/main
    {% include "use-cluster.sh" %}
    exec "$@"
resources:
  # A database can use a locale only if the server has started after it.
  - when: locales | trim
    resources:
      - package: locales
      - locale: "{{ locales | split | unique }}"
        notify: restart postgresql

  - directory: /etc/postgresql-common/createcluster.d
  - file: /etc/postgresql-common/createcluster.d/checksums.conf
    content: |
      initdb_options = '--data-checksums'
  - package: "{{ ['postgresql-' ~ version] | merge(packages) }}"
  - file: /usr/local/bin/with-postgresql
    content: "#!/bin/sh\n{{ client }}"
    mode: "0755"

  - owner: postgres
    group: postgres
    notify: reload or restart postgresql
    resources:
      - file: "{{ cluster }}/conf.d/settings.conf"
        template: settings.conf
        mode: "0644"
        validate: /usr/lib/postgresql/{{ version }}/bin/postgres -C port -D {{ data }} --config-file=%s
      - file: "{{ cluster }}/pg_hba.conf"
        template: pg_hba.conf
        mode: "0640"

  - service: "{{ server }}"
    running: yes
  - service: postgresql
    running: yes
    enabled: yes
  - run_handlers: yes

  # The owner of a database must exist before it, and a user with privileges in it after it.
  - &user
    each: users
    when: not item.privileges and not item.absent
    postgresql_user: "{{ key }}"
    cluster: "{{ version }}/main"
    password: "{{ item.password }}"
    attributes: "{{ item.attributes }}"
    member_of: "{{ item.member_of }}"
    privileges: "{{ item.privileges }}"
    absent: "{{ item.absent }}"
  - &database
    each: databases
    when: not users[item.owner].privileges
    postgresql_database: "{{ key }}"
    cluster: "{{ version }}/main"
    owner: "{{ item.owner }}"
    locale: "{{ item.locale }}"
    extensions: "{{ item.extensions }}"
    absent: "{{ item.absent }}"
    remove_data: "{{ item.remove_data }}"
  - <<: *user
    when: item.privileges and not item.absent
  - <<: *database
    when: users[item.owner].privileges
  - <<: *user
    when: item.absent

handlers:
  # The server itself knows which settings need a restart.
  reload or restart postgresql:
    command: |
      ask() { runuser -u postgres -- sh -c {{ client | sh }} sh psql -XAtc "$1"; }
      wrong=$(ask "SELECT 'pg_hba.conf, line ' || line_number || ': ' || error FROM pg_hba_file_rules WHERE error <> ''")
      if [ "$wrong" ]; then echo "$wrong" >&2; exit 1; fi
      if restart=$(ask "SELECT error FROM pg_file_settings WHERE error <> ''") && [ ! "$restart" ]
      then systemctl reload {{ server }}
      else systemctl restart {{ server }}
      fi
