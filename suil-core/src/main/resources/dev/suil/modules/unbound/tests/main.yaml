a resolver for a network:
  config: &example
    allow: [192.0.2.0/24]
    hosts: [192.0.2.10 web-01.example.com, "2001:db8::10 web-01.example.com"]
    records: ["example.com. MX 10 mail.example.com.", 'example.com. TXT "v=spf1 -all"']
    zones: {internal: static}
    forward:
      .: [9.9.9.9#dns.quad9.net, 149.112.112.112#dns.quad9.net]
      corp.example.com: [192.0.2.53]
    search: [example.com]
    settings:
      private-address: [192.0.2.0/24, 198.51.100.0/24]
      stub-zone: {name: lab.example.com, stub-addr: [192.0.2.54, 192.0.2.55]}
  facts: {resolved_socket: }

an applied host stays as it is:
  config: *example
  facts: {resolved: }
  state: applied
  want: nothing

next to another program on port 53, the host keeps its resolver:
  config:
    settings: {port: 5335}
  want:
    changes:
      - package unbound, dns-root-data, ca-certificates, bind9-dnsutils
      - file /etc/unbound/unbound.conf.d/listen.conf
      - file /etc/unbound/unbound.conf.d/resolver.conf
      - service unbound.service

a name without an address is refused:
  config: {hosts: [web-01.example.com]}
  want:
    problems: [unbound.hosts]

Ubuntu 22.04 has an older unbound:
  os: debian/22.04
  facts: {resolved: }
  state:
    from: applied
    file: {/etc/unbound/unbound.conf.d/resolver.conf: {content: "server:"}}
