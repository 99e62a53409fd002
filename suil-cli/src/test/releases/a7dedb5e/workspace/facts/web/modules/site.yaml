file /srv/host/site.conf:
  file /srv/host/site.conf:
    type: file
    mode: "0644"
    owner: root
    group: root
    size: 41
    sha256: 7925f4ab83fe9b52eaf482badf82d3e8ef72c2927cbc22bb6f2332163dac17b0
file /srv/host/password:
  matches: true
"line /srv/host/ports: 80":
  file /srv/host/ports:
    type: file
    mode: "0644"
    owner: root
    group: root
    size: 3
    sha256: 95aebc97bc646c67fdcd923a5965b001f3c8a5c4d3a77075112e12a3a311d760
command cp "$HOST/ready" "$HOST/started-80":
  command test -e "$HOST/started-80" succeeds: true
