description: A PostgreSQL server with its databases and users
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], needs: [version]}
facts:
  cluster: {command: "{% include 'kept-cluster.sh' %}\n", output: json}
vars:
  # A cluster of another version would start without the data.
  major: "{{ facts.cluster[version | string] or facts.cluster.other or version }}"
  cluster: "/etc/postgresql/{{ major }}/main"
  server: "postgresql@{{ major }}-main"
  others: "{{ clients | without(['127.0.0.1', '::1']) }}"
  locales: "{% for database in databases.values() %}{{ database.locale }} {% endfor %}"
  client: |
    cluster={{ major }}/main
    {% include "use-cluster.sh" +%}
    exec "$@"
  psql: "cd /; runuser -u postgres -- sh -c {{ client | sh }} sh psql -XqAtw"
  lost_limits: |
    file={{ cluster }}/pg_hba.conf declared=
    {% for line in access | merge(drop) if line.split()[-1:] == ["reject"] %}
    {% set entry = line ~ "\n" %}
    declared=$declared{{ entry | sh }}
    {% endfor %}
    {% include "suil/wrote.sh" +%}
    {% include "lost-limits.sh" +%}
  port: '{{ settings.get("port") }}'
  has_reject: '{{ access | reject("secret") | select("search", "reject") | list | length > 0 }}'
  has_secret: "{{ (settings | json) is secret }}"
resources:
  - risk: PostgreSQL leaves its databases behind
    needs_review: yes
    command: |
      version={{ major }} new={{ settings.data_directory | default("") | sh }}
      {% include "suil/service-checks.sh" +%}
      {% include "moved-data.sh" +%}
  - risk: pg_hba.conf would lose a rule for access
    command: |
      {% include "suil/refuse.sh" +%}
      sh -c {{ lost_limits | sh }} | suil_refuse
  - risk: a line of postgresql.access would reject nobody
    when: has_reject
    command: |
      {% include "suil/refuse.sh" +%}
      {% include "unreachable.sh" +%}
      known=$(cat {{ cluster }}/pg_hba.conf 2>/dev/null | unreachable | sed 's/ after .*//')
      {% set rules = "local all postgres peer\n" ~ access | reject("secret") | join("\n") %}
      printf '%s\n' {{ rules | sh }} | unreachable | grep -vF "${known:-none comes}" |
        sed 's/$/: put it first. The lines of a higher layer come last, unless it has !replace/' | suil_refuse
  - risk: the PostgreSQL server has settings of its own
    command: |
      version={{ major }} client={{ client | sh }} port={{ (5432 if port is empty else port) | sh }}
      addresses={{ "other" if others or settings.get("listen_addresses") else "localhost" }}
      {% include "moving-in.sh" +%}
  - when: major | string != version | string
    assert: "the data is in PostgreSQL {{ version }}"
    optional: yes
    that: major | string == version | string
    message: >-
      suil keeps using the cluster {{ major }}/main. To stay with it, set postgresql.version to {{ major }}. To move the data,
      install postgresql-{{ version }}, drop its empty cluster with pg_dropcluster, and run pg_upgradecluster {{ major }} main
  # The owner may be a role that is already on the server, or one that another module adds.
  - each: databases
    when: item.owner and not item.absent and item.owner != "postgres" and item.owner not in users
    risk: "the owner of the database {{ key }} is not in postgresql.users"
    command: |
      {{ psql }} -v role={{ item.owner | sh }} 2>/dev/null <<'END' | grep -q . ||
      SELECT 1 FROM pg_roles WHERE rolname = :'role'
      END
        printf 'the role %s does not exist yet: check the name\n' {{ item.owner | sh }}

  # Before any package, so that the plan for a new host knows that the file is missing.
  - file: "{{ cluster }}/secret-settings.conf"
    when: not has_secret
    absent: yes
    notify: reload or restart postgresql

  # A database can use a locale only if the server has started after it.
  - when: locales | trim
    resources:
      - package: locales
      - locale: "{{ locales | split | unique(case_sensitive=true) }}"
        notify: restart postgresql

  - directory: /etc/postgresql-common/createcluster.d
  - file: /etc/postgresql-common/createcluster.d/checksums.conf
    content: |
      initdb_options = '--data-checksums'
  - package: "{{ ['postgresql-' ~ major] | merge(packages) }}"
  - file: /usr/local/bin/with-postgresql
    content: "#!/bin/sh\n{{ client }}"
    mode: "0755"
  - file: /usr/local/sbin/postgresql-restore
    content: |
      #!/bin/sh
      version={{ major }}
      {% include "suil/restore-options.sh" +%}
      {% include "restore-checks.sh" +%}
      {% include "restore.sh" +%}
    mode: "0755"

  - when: settings.data_directory | default("") is match("/")
    name: copy the new PostgreSQL cluster to its folder
    command: |
      version={{ major }} new={{ settings.data_directory | sh }}
      {% include "first-copy.sh" +%}
    creates: "{{ settings.data_directory | regex_replace('/+(?=/|$)', '') }}/PG_VERSION"

  - owner: postgres
    group: postgres
    notify: reload or restart postgresql
    resources:
      # The psql of every user looks for the port in these files, so secrets have their own.
      - file: "{{ cluster }}/secret-settings.conf"
        when: has_secret
        content: '{% set private = true %}{% include "settings.conf" %}'
        mode: "0640"
        validate: &check |
          ! sh -c {{ lost_limits | sh }} | grep . >&2 || exit 1
          {% if port | int(0) < 1024 %}
          {% include "suil/service-checks.sh" +%}
          suil_can_listen {{ server }} {{ port | sh }} || exit
          {% endif %}
          /usr/lib/postgresql/{{ major }}/bin/postgres -C port -D {{ cluster }} --config-file=%s
      - file: "{{ cluster }}/conf.d/settings.conf"
        content: '{% set private = false %}{% include "settings.conf" %}'
        mode: "0644"
        validate: *check
      - file: "{{ cluster }}/pg_hba.conf"
        template: pg_hba.conf
        mode: "0640"
  - command: sed -i s/^manual/auto/ {{ cluster }}/start.conf
    name: start the cluster main at boot
    only_if: grep -qs ^manual {{ cluster }}/start.conf
  - run_handlers: yes

  - service: "{{ server }}"
    running: yes
  - service: postgresql
    running: yes
    enabled: yes
  - assert: PostgreSQL runs with its settings
    command: |
      wrong=$({{ psql }} -v ON_ERROR_STOP=1 -v settings={{ cluster }}/conf.d/settings.conf -v secrets={{ cluster }}/secret-settings.conf \
        -v hba={{ cluster }}/pg_hba.conf 2>/dev/null <<'END'
      {% include "in-force.sql" +%}
      END
      ) || wrong='the cluster {{ major }}/main does not answer'
      [ -z "$wrong" ] || { printf '%s\n' "$wrong"; exit 1; }
  - assert: each reject in pg_hba.conf has an effect
    when: has_reject
    command: |
      {% include "unreachable.sh" +%}
      ! cat {{ cluster }}/pg_hba.conf 2>/dev/null | unreachable | grep .
    message: put it first in postgresql.access
    optional: yes

  # The owner of a database must exist before it, and a user with privileges in it after it.
  - &user
    each: users
    when: not item.privileges and not item.absent
    postgresql_user: "{{ key }}"
    cluster: "{{ major }}/main"
    password: "{{ item.password }}"
    attributes: "{{ item.attributes }}"
    member_of: "{{ item.member_of }}"
    privileges: "{{ item.privileges }}"
    revoke: yes
    absent: "{{ item.absent }}"
  - &database
    each: databases
    when: not users[item.owner].privileges | default({})
    postgresql_database: "{{ key }}"
    cluster: "{{ major }}/main"
    owner: "{{ item.owner }}"
    locale: "{{ item.locale }}"
    extensions: "{{ item.extensions }}"
    create_closed: yes
    absent: "{{ item.absent }}"
    remove_data: "{{ item.remove_data }}"
  - <<: *user
    when: item.privileges and not item.absent
  - <<: *database
    when: users[item.owner].privileges | default({})
  - <<: *user
    when: item.absent

  - each: users
    when: not item.absent and item.privileges
    resources:
      - when: '"=none" in (item.privileges | lines("={value}") | split)'
        assert: "{{ key }} has no access where its privileges are none"
        optional: yes
        command: |
          {% for database, privilege in item.privileges.items() if privilege == "none" %}
          ({{ psql }} -v role={{ key | sh }} -d {{ database | sh }}) 2>/dev/null <<'END' | grep . && found=yes
          {% include "still-allowed.sql" +%}
          END
          {% endfor %}
          [ -z "${found:-}" ]

handlers:
  reload or restart postgresql:
    command: |
      version={{ major }} client={{ client | sh }}
      {% include "reload.sh" +%}
