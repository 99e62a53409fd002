# A client with a network of its own, which asks this host at 198.51.100.1
before: |
  # A host that is reset keeps its network.
  ip link del outside 2>/dev/null || :
  ip netns add client
  ip link add outside type veth peer name eth0 netns client
  ip addr add 198.51.100.1/24 dev outside
  ip link set outside up
  ip -n client addr add 198.51.100.2/24 dev eth0
  ip -n client link set eth0 up
  cat >/root/ask <<'END'
  # Prints what the client gets from a port: open, refused (nothing listens there) or silence.
  answer=$(LC_ALL=C ip netns exec client timeout 2 bash -c "exec 3<>/dev/tcp/198.51.100.1/$1 && echo open" 2>&1) || :
  case $answer in open) echo open ;; *refused*) echo refused ;; *) echo silence ;; esac
  END
data:
  firewall:
    open:
      web: {ports: [80, 8000-8010]}
      database: {ports: 5432, from: 198.51.100.2}
      monitoring: {ports: 9100, from: [198.51.100.3]}
works: |
  ask() { test "$(sh /root/ask "$1")" = "$2"; }
  ask 22 open
  ask 80 refused
  ask 8005 refused
  ask 5432 refused
  ask 9100 silence
  ask 81 silence
  # Each of these removes all tables.
  for action in start reload restart stop; do
    systemctl $action nftables
    nft list table inet suil | grep -q 'dport 22' || { echo "no rules after $action"; exit 1; }
  done
  ask 81 silence
  # A firewall that was stopped stays off.
  systemctl stop suil-firewall
  systemctl start nftables
  ask 81 refused
  systemctl start suil-firewall
# A port that was removed from the data is closed, like one that is declared absent.
change:
  firewall:
    open:
      web: {ports: [80, 8000-8010], absent: yes}
      monitoring: {ports: 9100, from: [198.51.100.2]}
then: |
  ask() { test "$(sh /root/ask "$1")" = "$2"; }
  ask 22 open
  ask 80 silence
  ask 5432 silence
  ask 9100 refused
service: suil-firewall
left: [firewall default]
