releases: [trixie, forky]
packages: [firewalld]
pasts: [listeners]
works:
  outside: ssh -F "$SSH_CONFIG" "$NODE" true
steps:
  - before: firewall-cmd --permanent --add-port=8081/tcp && firewall-cmd --reload
    role: {modules: [firewall], firewall: {open: {web: {ports: [8080, 8081]}}}}
    exit: 1
    says: [8080/tcp (web) is blocked by firewalld]
    hides: [8081/tcp (web), 22/tcp (ssh)]
  - before: firewall-cmd --permanent --add-port=8080/tcp && firewall-cmd --reload
    hides: [blocked]
    holds:
      outside: timeout 5 bash -c "cat </dev/tcp/$ADDRESS/8080" | grep hello
