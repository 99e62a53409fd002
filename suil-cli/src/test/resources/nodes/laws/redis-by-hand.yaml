pasts: [redis-by-hand, loopback-port-in-use]
works: test "$(REDISCLI_AUTH=by-hand redis-cli GET color)" = green
steps:
  # The server would start without its data.
  - role: {modules: [redis], redis: {password: by-hand}}
    plan: ["lose these settings", dir]
    exit: 1
    says: [redis.settings.dir]
  - role: {modules: [redis], redis: {password: by-hand, settings: {dir: /var/lib/redis/queue, port: 7001}}}
    exit: 1
    says: [Address already in use]
  - role:
      modules: [redis]
      redis:
        password: by-hand
        memory: 64mb
        settings:
          dir: /var/lib/redis/queue
          masterauth: 'Xk7"pQ9\tLm2 vv'
          masteruser: '"two words"'
          client-output-buffer-limit: [pubsub 16mb 4mb 30]
          notify-keyspace-events: KEA
          maxmemory-policy: ALLKEYS-LRU
          repl-backlog-size: 2mb
    holds: |
      get() { REDISCLI_AUTH=by-hand redis-cli CONFIG GET "$1" | tail -n 1; }
      test "$(get masterauth)/$(get masteruser)/$(get maxmemory)" = 'Xk7"pQ9\tLm2 vv/two words/67108864'
      get client-output-buffer-limit | grep 'pubsub 16777216 4194304 30'
  - before: REDISCLI_AUTH=by-hand redis-cli CONFIG SET repl-backlog-size 3mb
    says: ["repl-backlog-size has another value"]
  - before: printf '%s\n' 'CONFIG SET maxmemory 1gb' 'CONFIG REWRITE' | REDISCLI_AUTH=by-hand redis-cli
  # Going back must not remove the data that the rejected setting would not keep.
  - role: {modules: [redis], redis: {password: new, persistence: none, settings: {dir: /var/lib/redis/queue, port: 7001}}}
    exit: 1
    says: [Address already in use]
  # The default user of an ACL file has no password.
  - before: install -o redis /dev/null /etc/redis/users.acl
    role: {modules: [redis], redis: {password: by-hand, settings: {dir: /var/lib/redis/queue, aclfile: /etc/redis/users.acl}}}
    exit: 1
    says: [answers without the password]
  - role: {modules: [redis], redis: {password: by-hand, memory: 64mb, settings: {dir: /var/lib/redis/queue, user: 'app on >Zq8"x7'}}}
    exit: 1
    says: [Unbalanced quotes, "the line 'user ...' is refused"]
