releases: [bookworm, trixie, forky]
pasts: [ufw, listeners]
works:
  outside: |
    ssh -F "$SSH_CONFIG" "$NODE" true
    timeout 5 bash -c "cat </dev/tcp/$ADDRESS/8081" | grep hello
steps:
  - role: {modules: [firewall], firewall: {open: {web: {ports: [8080, 8081]}}}}
    exit: 1
    says: [8080/tcp (web) is blocked by ufw]
    hides: [8081/tcp]
  - before: ufw allow from 192.0.2.1 to any port 8080 proto tcp
    says: [8080/tcp (web) is blocked for some senders by ufw]
  - before: ufw allow 8080/tcp
    role: {modules: [firewall], firewall: {open: {shop: {ports: 8080}}}}
    plan: ["closes ports on which programs listen: 8081/tcp"]
    hides: [blocked]
    works:
      outside: ssh -F "$SSH_CONFIG" "$NODE" true
    holds:
      outside: |
        timeout 5 bash -c "cat </dev/tcp/$ADDRESS/8080" | grep hello
        ! timeout 1 bash -c "cat </dev/tcp/$ADDRESS/8081"
