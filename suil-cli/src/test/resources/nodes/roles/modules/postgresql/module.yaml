description: A PostgreSQL server with its users and databases
vars:
  etc: "/etc/postgresql/{{ version }}/main"
  data: "/var/lib/postgresql/{{ version }}/main"
resources:
  - package: locales
  - locale: "{{ locales }}"
    notify: restart postgresql
  - package: ["postgresql-{{ version }}", postgresql-contrib, libpq-dev]
  - file: /etc/profile.d/postgres.sh
    content: |
      export PGDATA={{ data }}
      export PATH=$PATH:/usr/lib/postgresql/{{ version }}/bin

  - owner: postgres
    group: postgres
    notify: restart postgresql
    resources:
      - directory: "{{ data }}/log"
        mode: "0700"
      - file: "{{ etc }}/conf.d/settings.conf"
        content: |
          {{ settings | lines("{key} = '{value}'") }}
      - file: "{{ etc }}/pg_hba.conf"
        content: |
          {{ access | lines }}
        mode: "0600"
  - service: postgresql
    running: yes
    enabled: yes
  # The server knows new locales and settings only after a restart.
  - run_handlers: yes

  # A user must exist before its database, but privileges can only be granted after it.
  - each: users
    when: not item.privileges
    postgresql_user: "{{ key }}"
    password: "{{ item.password }}"
    attributes: "{{ item.attributes }}"
    member_of: "{{ item.member_of }}"
    absent: "{{ item.absent }}"
  - each: databases
    postgresql_database: "{{ key }}"
    owner: "{{ item.owner }}"
    encoding: "{{ item.encoding }}"
    locale: "{{ item.locale }}"
    extensions: "{{ item.extensions }}"
    absent: "{{ item.absent }}"
  - each: users
    when: item.privileges
    postgresql_user: "{{ key }}"
    password: "{{ item.password }}"
    attributes: "{{ item.attributes }}"
    member_of: "{{ item.member_of }}"
    privileges: "{{ item.privileges }}"
