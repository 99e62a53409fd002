pasts: [dnsmasq]
works: test "$(dig +short -p 5353 @127.0.0.1 old.example.com)" = 192.0.2.7
steps:
  - role: {modules: [unbound], unbound: {records: ["new.example.com. A 192.0.2.8"]}}
    holds: test "$(dig +short @127.0.0.1 new.example.com)" = 192.0.2.8
  - role: {modules: [unbound], unbound: {records: ["new.example.com. A 192.0.2.9"], settings: {port: 5353}}}
    exit: 1
    says: [Address already in use, rolled back]
