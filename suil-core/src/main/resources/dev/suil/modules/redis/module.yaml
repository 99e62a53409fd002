description: A Redis server for data or as a cache
supports: [debian/12, debian/13, ubuntu/22.04, ubuntu/24.04, ubuntu/26.04]
vars:
  others: "{{ clients | without(['127.0.0.1', '::1']) }}"
  # Redis 6.0 cannot change bind while it runs, and has another syntax for bind and save.
  old: '{{ os.release in ["11", "20.04", "22.04"] }}'
  lost_limits: |
    declared={{ settings | keys | merge(drop) | join(" ") | sh }}"{{ password ? " requirepass" : "" }}"
    {% include "suil/wrote.sh" %}
    {% include "config.sh" %}
    {% include "lost-limits.sh" %}
resources:
  - risk: the apply will stop before it replaces redis.conf
    command: "{{ lost_limits }}"
  - risk: redis.conf is replaced, and the server will lose these settings
    command: |
      port={{ settings.port | default(6379) | sh }} declared={{ settings | keys | join(" ") | sh }}
      declared="$declared{{ password ? " requirepass" : "" }}{{ memory ? " maxmemory" : "" }}{{ others ? " bind" : "" }}{{ persistence == "log" ? " appendonly" : "" }}"
      {% include "suil/wrote.sh" %}
      {% include "config.sh" %}
      {% include "moving-in.sh" %}
  - package: redis-server
  # Without this, the server cannot write a snapshot if it uses more than half of the memory.
  - sysctl: vm.overcommit_memory
    value: 1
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
          {% include "check.sh" %}
      - file: /etc/redis/redis.conf
        template: redis.conf
        validate: |
          new=%s
          {% include "suil/wrote.sh" %}
          {% include "config.sh" %}
          {% include "same-data.sh" %}
          {% include "check.sh" %}
  - run_handlers: yes
  - service: redis-server
    running: yes
    enabled: yes
  - assert: Redis runs with its settings
    command: |
      {% include "config.sh" %}
      {% include "in-force.sh" %}

handlers:
  # Most changes need no restart, which would empty a cache.
  reload or restart redis:
    command: |
      {% include "suil/wrote.sh" %}
      {% include "config.sh" %}
      {% include "reload.sh" %}
