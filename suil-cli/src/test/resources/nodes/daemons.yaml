# Daemons of Debian 12, for RealNodesDaemonsTest. Each gets a module of `package`, `file` with `notify`, and `service`.
# `content` makes it answer on PORT, `bad` replaces that content, and `client` succeeds if the daemon answers on $port.
# `process` is the unit that has its processes, and `reason` is a part of the message for the bad content.
postfix:                              # a wrapper unit
  process: postfix@-
  file: /etc/postfix/main.cf
  content: "compatibility_level = 3.6\nmyhostname = mPORT.example.com\ninet_interfaces = 127.0.0.1\ninet_protocols = ipv4\nalias_maps ="
  bad: "compatibility_level = 3.6\nmyhostname = m.example.com\ninet_interfaces = al"
  reason: "host not found: al"
  client: curl -svm 2 smtp://127.0.0.1 2>&1 | grep "220 m$port"
postgresql:                           # a wrapper unit, whose part ignores the status of its command
  process: postgresql@15-main
  file: /etc/postgresql/15/main/conf.d/own.conf
  content: port = PORT
  bad: shared_buffers = plenty
  reason: plenty
  client: pg_isready -h 127.0.0.1 -p $port
nginx:                                # forks, and reloads
  verb: reload
  file: /etc/nginx/conf.d/own.conf
  content: "server { listen PORT; return 200; }"
  bad: "server { listn 1; }"
  reason: listn
apache2:                              # forks, and ends after a reload that reports success
  verb: reload
  file: /etc/apache2/ports.conf
  content: Listen PORT
  bad: Listen 22
  reason: apache2
dnsmasq:                              # forks
  file: /etc/dnsmasq.d/own.conf
  content: "port=PORT\nno-resolv\naddress=/shop.test/127.0.0.9"
  bad: prot=1
  reason: bad option
  client: dig +short +tries=1 +time=1 -p $port @127.0.0.1 shop.test | grep -x 127.0.0.9
redis-server:                         # notifies systemd, with Restart=always
  file: /etc/redis/redis.conf
  content: "port PORT\ndir /var/lib/redis"
  bad: prot 1
  reason: Bad directive
  client: redis-cli -p $port ping
memcached:                            # simple, with Restart=always
  file: /etc/memcached.conf
  content: "-u memcache\n-p PORT"
  bad: "-u memcache\n-p 22"
  reason: "22"
  client: echo version | socat - TCP:127.0.0.1:$port | grep VERSION
haproxy:                              # keeps its old workers if a reload fails
  verb: reload
  file: /etc/haproxy/haproxy.cfg
  content: "frontend own\n mode http\n timeout client 5s\n bind :PORT\n http-request return status 200"
  bad: "frontend own\n bnid :1"
  reason: bnid
cups:                                 # started by a socket, which is a part of it
  package: cups-daemon
  file: /etc/cups/cupsd.conf
  content: "Listen 127.0.0.1:PORT\nListen /run/cups/cups.sock"
  bad: DefaultAuthType Nonsense
  reason: cups
webfs:                                # an init script, whose "stop" does not work
  file: /etc/webfsd.conf
  content: "web_root=/srv\nweb_port=PORT\nweb_user=www-data\nweb_group=www-data"
  bad: "web_root=/srv\nweb_port=22\nweb_user=www-data\nweb_group=www-data"
  reason: webfs
fail2ban:                             # starts slowly, and crashes with the files of its package
  file: /etc/fail2ban/jail.local
  content: "[sshd]\nbackend = polling\nlogpath = /var/log/dpkg.log\nbantime = PORT"
  bad: "[sshd]\nlogpath = /var/log/missing"
  reason: log file
  client: fail2ban-client get sshd bantime | grep -x $port
supervisor:                           # starts slowly, and waits 50 seconds after a crash
  file: /etc/supervisor/conf.d/own.conf
  content: "[inet_http_server]\nport = 127.0.0.1:PORT"
  bad: "[inet_http_server]\nport = 127.0.0.1:22"
  reason: already listening
dovecot:                              # a master with many processes
  package: dovecot-imapd
  file: /etc/dovecot/local.conf
  content: "service imap-login {\n inet_listener imap {\n  port = PORT\n }\n}"
  bad: protcols = imap
  reason: Unknown setting
  client: curl -svm 2 imap://127.0.0.1:$port 2>&1 | grep 'Dovecot.* ready'
mosquitto:                            # notifies systemd, with Restart=on-failure
  package: mosquitto, mosquitto-clients
  file: /etc/mosquitto/conf.d/own.conf
  content: "listener PORT\nallow_anonymous true"
  bad: listner 1
  reason: Unknown configuration variable
  client: mosquitto_pub -p $port -t a -m b
xinetd:                               # an init script, whose daemon ignores a bad setting. Only a check can tell
  file: /etc/xinetd.conf
  content: "service own\n{\n type = UNLISTED\n port = PORT\n socket_type = stream\n wait = no\n user = nobody\n server = /bin/uname\n}"
  bad: "defaults\n{\n log_type = FILE /missing/log\n}\nservice own\n{\n prot = 1\n}"
  reason: Must specify a server
  check: ss -ltnp | grep xinetd
  client: socat -u TCP:127.0.0.1:$port - | grep Linux
