description: A Redis server for data or as a cache
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
vars:
  others: "{{ clients | without(['127.0.0.1', '::1']) }}"
  # Redis 6.0 cannot change bind while it runs, and has another syntax for bind and save.
  old: '{{ os.release in ["11", "20.04", "22.04"] }}'
  lost_limits: |
    declared={{ settings | keys | merge(drop) | join(" ") | sh }}"{{ " requirepass" if password }}"
    {% include "suil/wrote.sh" +%}
    {% include "config.sh" +%}
    {% include "lost-limits.sh" +%}
  public_conf: "{% set without_secrets = true %}{% include 'redis.conf' %}\n"
  path_text: '{% include "paths" %}'
  paths: "{{ path_text | from_yaml }}"
  data: '{{ paths.dir | default("/var/lib/redis", true) }}'
  port: '{{ settings.get("port") }}'
  table: suil_redis
  admitted: "{{ others }}"
  admitted_ports: '{{ [port | default(6379, true), settings.get("tls-port")] | select | list }}'
  guarded: "{{ true if not firewall and others and '0.0.0.0/0' not in others else false }}"
  # Debian's unit lets the server write only to its usual folders.
  folders: >-
    {{ ([data] + (paths | dict2items | selectattr("key", "in", ["logfile", "unixsocket"]) | map(attribute="value")
    | map("regex_replace", "(?<=.)/+$", "") | map("dirname") | list)) | select("match", "/")
    | reject("match", "(/var/(lib|log|run)|/run|/etc)/redis(/|$)|/dev(/|$)") | unique(case_sensitive=true) | list }}
  # As in data/main.yaml. An apply never runs another command that the user has put in its place.
  dump: >-
    password=$(sed -n 's/^requirepass "\(.*\)"$/\1/p' /etc/redis/limits.conf | sed 's/\\\(.\)/\1/g');
    [ -z "$password" ] || export REDISCLI_AUTH="$password";
    redis-cli -s "$(sed -n 's/^unixsocket //p' /etc/redis/redis.conf | tail -n 1 | tr -d "\"'")" --rdb -
  can_try_dump: >-
    can_try_dump() { grep -qs -e --try-dumps /usr/local/sbin/restic-backup &&
    grep -qxF {{ ("dump redis " ~ (dump | sh)) | sh }} /usr/local/sbin/restic-backup; }
resources:
  - risk: Redis leaves its keys behind
    when: persistence != "none"
    needs_review: yes
    command: |
      data={{ data | sh }} dump={{ paths.dbfilename | default("dump.rdb", true) | sh }}
      log={{ paths.appenddirname | default("appendonlydir", true) | sh }} name={{ paths.appendfilename | default("appendonly.aof", true) | sh }}
      {% include "suil/wrote.sh" +%}
      {% include "suil/service-checks.sh" +%}
      {% include "config.sh" +%}
      {% include "client.sh" +%}
      {% include "moved-data.sh" +%}
  - risk: Redis deletes its files, and its next restart loses the keys
    when: persistence == "none"
    command: |
      {% include "config.sh" +%}
      {% include "client.sh" +%}
      [ -e /etc/redis/redis.conf ] && ! is_empty || exit 0
      [ "$(setting appendonly)" != yes ] && [ "$(client CONFIG GET save 2>/dev/null)" = save ] || echo 'redis.persistence is none'
  - risk: Redis has no persistence, and loses its keys
    command: |
      new={{ public_conf | sh }} memory={{ memory | default(0) | sh }}
      secrets=' {% for name, value in settings.items() if value | json is secret %}{{ name | split | first | regex_replace("[^\w.-]", "") }} {% endfor %}'
      {% include "config.sh" +%}
      {% include "client.sh" +%}
      {% include "lost-keys.sh" +%}
  - risk: redis.conf would lose a rule for access
    command: |
      {% include "suil/refuse.sh" +%}
      sh -c {{ lost_limits | sh }} | suil_refuse
  - risk: redis.conf is replaced, and the server will lose these settings
    command: |
      port={{ (6379 if port is empty else port) | sh }} declared={{ settings | keys | join(" ") | sh }}
      declared="$declared{{ " requirepass" if password }}{{ " maxmemory" if memory and memory != "0" }}{{ " bind" if others }}{{ " appendonly" if persistence == "log" }}"
      {% include "suil/wrote.sh" +%}
      {% include "config.sh" +%}
      {% include "moving-in.sh" +%}
  # The program checks no addresses. Without the module firewall, a table of its own keeps strangers from its port.
  - when: guarded
    resources:
      - package: nftables
      - directory: /etc/systemd/system/redis-server.service.d
      - directory: /etc/systemd/system/nftables.service.d
  - file: /etc/systemd/system/redis-server.service.d/suil-clients.nft
    absent: "{{ not guarded }}"
    mode: "0644"
    content: "{% include 'suil/admit.nft' +%}\n"
    validate: nft -c -f %s
    notify: admit the clients of redis
  - file: /etc/systemd/system/redis-server.service.d/suil-clients.conf
    absent: "{{ not guarded }}"
    mode: "0644"
    content: |
      [Service]
      ExecStartPre=+/usr/sbin/nft -f /etc/systemd/system/redis-server.service.d/suil-clients.nft
      ExecStopPost=-+/usr/sbin/nft delete table inet suil_redis
  # This service removes all tables.
  - file: /etc/systemd/system/nftables.service.d/suil-redis.conf
    absent: "{{ not guarded }}"
    mode: "0644"
    content: |
      [Service]
      {% for step in ["ExecStartPost", "ExecReload", "ExecStopPost"] %}
      {{ step }}=-/usr/sbin/nft -f /etc/systemd/system/redis-server.service.d/suil-clients.nft
      {% endfor %}
  - when: guarded
    command: nft -f /etc/systemd/system/redis-server.service.d/suil-clients.nft
    name: keep strangers from redis-server
    unless: nft list table inet suil_redis
  - package: redis-server
  # Without this, the server cannot write a snapshot if it uses more than half of the memory.
  - sysctl: vm.overcommit_memory
    value: 1
  - when: data in folders
    command: install -d -o redis -g redis -m 750 {{ data | sh }}
    name: create the folder of Redis
    creates: "{{ data | regex_replace('/+(?=/|$)', '') }}"
  - owner: redis
    group: redis
    mode: "0640"
    notify: reload or restart redis
    resources:
      - file: /etc/redis/limits.conf
        template: limits.conf
        validate: |
          ! sh -c {{ lost_limits | sh }} | grep . >&2 || exit 1
          new=%s
          {% include "check.sh" +%}
      - file: /etc/redis/redis.conf
        template: redis.conf
        validate: |
          new=%s
          {% include "suil/wrote.sh" +%}
          {% include "config.sh" +%}
          {% if paths %}
          {% include "client.sh" +%}
          # A server without keys has nothing to lose.
          ! is_empty || is_managed() { :; }
          {% endif %}
          {% include "same-data.sh" +%}
          {% if folders or port | int(0) < 1024 %}
          {% include "suil/service-checks.sh" +%}
          suil_can_listen redis-server {{ ("" if port is empty else port) | sh }} || exit
          {% endif %}
          {% if data in folders and persistence != "none" %}
          suil_can_write redis-server {{ data | sh }} opened || exit
          {% endif %}
          {% include "check.sh" +%}
  - when: folders
    resources:
      - directory: /etc/systemd/system/redis-server.service.d
      - file: /etc/systemd/system/redis-server.service.d/suil-folders.conf
        content: |
          [Service]
          {% for folder in folders %}
          ReadWritePaths={{ ("-" ~ folder) | systemd("list") }}
          {% endfor %}
        mode: "0644"
        notify: reload or restart redis
  - run_handlers: yes
  - service: redis-server
    running: yes
    enabled: yes
  - assert: Redis runs with its settings
    command: |
      {% include "config.sh" +%}
      {% include "in-force.sh" +%}
  - assert: Redis can save its keys
    when: persistence != "none"
    command: |
      {% include "config.sh" +%}
      {% include "client.sh" +%}
      ! is_read_only || { echo "the unit does not let the running server write to $(setting dir)"; exit 1; }
  # The handler has marked the dump if it failed after the restart.
  - assert: restic can dump Redis
    command: |
      {{ can_try_dump }}
      mark=/var/cache/restic/unproved/redis
      [ -e $mark ] && [ ! -s $mark ] && can_try_dump || exit 0
      /usr/local/sbin/restic-backup --try-dumps redis
    message: the default user needs SYNC; or give restic.dumps.redis another command

handlers:
  admit the clients of redis:
    command: |
      file=/etc/systemd/system/redis-server.service.d/suil-clients.nft
      if [ -e $file ]; then nft -f $file; else nft delete table inet suil_redis 2>/dev/null || :; fi
  # Most changes need no restart, which would empty a cache.
  reload or restart redis:
    command: |
      {% include "suil/wrote.sh" +%}
      {% include "config.sh" +%}
      {% include "client.sh" +%}
      {{ can_try_dump }}
      {% include "reload.sh" +%}
