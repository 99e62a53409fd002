releases: [bookworm, trixie, forky]
packages: [nftables]
pasts: [listeners, ssh-socket-port]
works:
  outside: timeout 5 bash -c "cat </dev/tcp/$ADDRESS/8081" | grep hello
steps:
  - role: {modules: [firewall], firewall: {open: {web: {ports: 8080}}}}
    plan: ["closes ports on which programs listen: 8081/tcp"]
    works:
      outside: timeout 5 bash -c "head -n 1 </dev/tcp/$ADDRESS/2200" | grep SSH
    holds:
      outside: |
        timeout 5 bash -c "cat </dev/tcp/$ADDRESS/8080" | grep hello
        ! timeout 1 bash -c "cat </dev/tcp/$ADDRESS/8081"
  # A table that was written by hand, with a named set and a verdict map
  - before: |
      cat >/etc/nftables.conf <<'END'
      flush ruleset
      table inet filter {
        set open { type inet_service; elements = { 22, 2200, 8080 } }
        chain input {
          type filter hook input priority 0; policy accept;
          ct state vmap { established : accept, related : accept, invalid : drop }
          iif lo accept
          ip protocol icmp accept
          tcp dport @open accept
          reject with icmpx type admin-prohibited
        }
      }
      END
      systemctl enable --now nftables
    role: {modules: [firewall], firewall: {open: {web: {ports: [8080, 8081]}}}}
    exit: 1
    says: [8081/tcp (web) is blocked by table inet filter]
    hides: [8080/tcp]
