description: An encrypted backup of files and databases every night, and a command to restore them
supports: {systems: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04], others: warning}
vars:
  place: "{{ repository | replace('{node}', node.name) }}"
  for_ssh: "{{ {'SUIL_RESTIC': 'yes'} if ssh_key or host_key else {} }}"
  variables: "{{ environment | default({}) | merge(for_ssh) | merge({'RESTIC_REPOSITORY': place, 'RESTIC_PASSWORD': password}) }}"
  keep_options: "{% for rule, count in keep.items() %}--keep-{{ rule }}={{ count | sh }}{{ ' ' if not loop.last }}{% endfor %}"
  logins: "{{ environment | without(['RESTIC_CACHE_DIR']) | lines('{key}={value}') }}{{ ssh_key }}{{ host_key }}"
  # As in the data of these modules. An apply tries no other command, because it might stop a service and be cut off.
  ready_dumps:
    postgresql: runuser -u postgres -- /usr/local/bin/with-postgresql pg_dumpall --clean --if-exists
    mariadb: /usr/local/sbin/mariadb-dump-local --all-databases --single-transaction --routines --events --flush-privileges
    redis: >-
      password=$(sed -n 's/^requirepass "\(.*\)"$/\1/p' /etc/redis/limits.conf | sed 's/\\\(.\)/\1/g');
      [ -z "$password" ] || export REDISCLI_AUTH="$password";
      redis-cli -s "$(sed -n 's/^unixsocket //p' /etc/redis/redis.conf | tail -n 1 | tr -d "\"'")" --rdb -
  untried_dumps: |
    ready=$(grep -sxF {% for name, dump in ready_dumps.items() %}-e {{ ("dump " ~ name ~ " " ~ dump | sh) | sh }} {% endfor %}/usr/local/sbin/restic-backup)
    {% include "untried-dumps.sh" +%}
resources:
  - risk: the next backup removes snapshots
    when: keep
    needs_review: yes
    command: |
      keep={{ keep_options | sh }} node={{ node.name | sh }}
      {% include "snapshot-ids.sh" +%}
      {% include "lost-snapshots.sh" +%}
  # restic-restore stops the timer, so this module has a change until it has finished.
  - risk: applications may start with half of their data
    needs_review: yes
    command: test ! -e /var/cache/restic/restore || echo 'repeat restic-restore --confirm first'
  - risk: restic starts an empty repository
    command: |
      place={{ ("" if repository is secret else place) | sh }} node={{ node.name | sh }}
      {% include "new-repository.sh" +%}
  - package: restic
  - package: '{{ "openssh-clients" if os.family == "redhat" else "openssh-client" }}'
    when: ssh_key or host_key or repository is not secret and (place | split(":") | first) == "sftp"

  - owner: root
    group: root
    mode: "0600"
    resources:
      - directory: /etc/restic
        mode: "0700"
      - file: /etc/restic/ssh_key
        content: "{{ ssh_key | trim }}\n"
        when: ssh_key
        prune: no
      - known_host: restic
        key: "{{ host_key }}"
        when: host_key
      - file: /etc/ssh/ssh_config.d/restic.conf
        template: ssh.conf
        mode: "0644"
        when: ssh_key or host_key

      # If the repository cannot be reached or has a different password, this fails before the next items change anything.
      - command: |
          eval "set -- $(cat)"
          keep={{ keep_options | sh }} node={{ node.name | sh }}
          {% include "repository.sh" +%}
          {% include "snapshot-ids.sh" +%}
          {% include "can-back-up.sh" +%}
        name: restic repository
        triggers: "{{ [place, password] + old_passwords + ([logins] if logins else []) }}"
        stdin: "{{ old_passwords | sh }}"
        environment: "{{ variables }}"

      # The backups stay when the module goes, and are lost without their password.
      - file: /etc/restic/environment
        template: environment
        prune: no
      # In a file, because a path may be a secret.
      - file: /etc/restic/linked-folders.sh
        content: |
          set -- {{ paths | unique(case_sensitive=true) | sh }}
          excluded={{ exclude | lines | sh }}
          {% include "linked-folders.sh" +%}
      - file: /etc/restic/paths
        content: "{{ paths | unique(case_sensitive=true) | lines('{value}') }}\n"
      - file: /usr/local/sbin/restic-backup
        template: restic-backup
        mode: "0700"
        validate: sh -n %s && sh %s --prepare
        notify: try new dumps
      - file: /usr/local/sbin/restic-restore
        content: |
          #!/bin/bash
          # Changes made here by hand are undone by the next apply.
          node={{ node.name | sh }}
          {% include "restore-text.sh" +%}
          {% include "restore-snapshot.sh" +%}
          sshd_settings() (
          {% include "suil/sshd-settings.sh" +%}
          )
          {% include "restore-rules.sh" +%}
          {% include "restore-plan.sh" +%}
          {% include "restore-files.sh" +%}
          {% include "restore-host.sh" +%}
        mode: "0755"
      - file: /usr/local/sbin/redis-restore
        content: |
          #!/bin/sh
          # Changes made here by hand are undone by the next apply.
          {% include "suil/restore-options.sh" +%}
          {% include "redis-restore.sh" +%}
        mode: "0755"
        when: dumps.redis | default("")
      - file: /etc/systemd/system/restic-backup.service
        source: restic-backup.service
        mode: "0644"
      - file: /etc/systemd/system/restic-backup.timer
        template: restic-backup.timer
        mode: "0644"
        validate: systemd-analyze calendar "$(sed -n 's/^OnCalendar=//p' %s)"
        notify: restart restic-backup.timer

  - service: restic-backup.timer
    running: yes
    enabled: yes
  - assert: the timer will start a backup
    command: |
      state=$(systemctl show --value -p SubState restic-backup.timer)
      case $state in waiting | running) ;; *) echo "restic-backup.timer is $state"; exit 1 ;; esac
    message: set a schedule with a time that will come
  - assert: the backup has the folders to which links lead
    command: test ! -e /etc/restic/linked-folders.sh || sh /etc/restic/linked-folders.sh
    message: restic stores only the link; add it to paths, or to exclude
    optional: yes
  # Judged after all modules, because a later one may create the path.
  - assert: the new paths of the backup exist
    command: |
      mistaken=yes node={{ node.name | sh }}
      {% include "missing-paths.sh" +%}
    message: no backup is complete until it exists; correct restic.paths, or declare the directory
  - assert: the paths of the backup exist
    command: |
      mistaken=no node={{ node.name | sh }}
      {% include "missing-paths.sh" +%}
    message: no backup is complete until you create it, or remove it from paths
    optional: yes
  - assert: no restore is unfinished
    command: test ! -e /var/cache/restic/restore
    message: files and databases may be half restored; repeat restic-restore --confirm before applications use them
    optional: yes
  # Assertions are judged after all modules, so a later one can still set up the database.
  - assert: the new dumps can log in and read
    command: |
      {{ untried_dumps }}
      try_ready_dumps
    message: correct the command, or set it to "" for a backup without it
  - assert: the new dumps are known to work
    command: |
      {{ untried_dumps }}
      for name in $own_untried; do echo "restic.dumps.$name has not worked yet"; unknown=yes; done
      for mark in /var/cache/restic/unproved/*; do
        [ ! -s "$mark" ] || { cat "$mark"; unknown=yes; }
      done
      [ -z "$unknown" ]
    message: run restic-backup on the host, and look at its snapshot
    optional: yes

handlers:
  # The assertion tries again, and reports the failure.
  try new dumps:
    command: |
      {{ untried_dumps }}
      try_ready_dumps >/dev/null 2>&1 || true
    go_back: yes
