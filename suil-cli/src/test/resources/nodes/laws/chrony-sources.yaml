pasts: [chrony-serves]
works: chronyd -Q -t 20 'server 127.0.0.1 iburst maxsamples 1' 2>&1 | grep 'System clock wrong by'
steps:
  - before: |
      echo 'confdir /etc/chrony/conf.d' >>/etc/chrony/chrony.conf
      printf '%s\n' 'server 127.0.0.8' 'allow 127.0.1.0/24' 'deny 127.0.1.7' >/etc/chrony/conf.d/site.conf
    role: {modules: [chrony]}
    plan: [allow 127.0.0.1, confdir /etc/chrony/conf.d]
    holds: chronyc -n sources | grep 127.0.0.8 && ! grep pool /etc/chrony/chrony.conf
  - role: {modules: [chrony], chrony: {servers: [127.0.0.9]}}
    holds: |
      test "$(chronyc -nc sources | cut -d , -f 3)" = 127.0.0.9
      ask() { chronyd -Q -t "$2" "bindacqaddress $1" 'server 127.0.0.1 iburst maxsamples 1' 2>&1 | grep 'System clock wrong by'; }
      ask 127.0.1.6 20
      ! ask 127.0.1.7 2
