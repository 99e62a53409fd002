the example, and a host that asks for access:
  config: &example
    password: change-me
    memory: 256mb
    persistence: none
    settings: {maxmemory-policy: allkeys-lru}
    clients: !replace [192.0.2.10, 127.0.0.1]

an applied host stays as it is:
  config: *example
  state:
    from: applied
    file:
      /etc/sysctl.d/99-zz-suil.conf: {content: "vm/overcommit_memory = 1\n"}
  want: nothing

a setting that has its own key is refused:
  config:
    settings: {save: ""}
    clients: !replace [127.0.0.1]
  want:
    problems: [redis.settings]

Ubuntu 22.04 has Redis 6.0:
  os: debian/22.04
  config: {clients: !replace [127.0.0.1]}
  state:
    from: applied
    file:
      /etc/redis/limits.conf: {content: "#"}
      /etc/redis/redis.conf: {content: "#"}
