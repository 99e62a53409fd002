type: object
additionalProperties: false
properties:
  allow:
    description: The addresses and networks that can query this resolver, besides this host.
    type: array
    items: {type: string, pattern: "^[0-9a-fA-F.:]+(/[0-9]+)?$"}
  hosts:
    description: >-
      Names of hosts as in /etc/hosts: `192.0.2.1 gw.example.com`. The resolver also finds the name of the address. A lookup
      can add all nodes.
    type: array
    items: {type: string, pattern: "^[0-9a-fA-F.:]+\\s+[^\\s.]+(\\.[^\\s.]+)*$"}
  records:
    description: "Other records as in a zone file, with fully qualified names: `example.com. MX 10 mail.example.com.`"
    type: array
    items: {type: string, pattern: "^[^']+$"}
  zones:
    description: >-
      What happens to names in a zone for which there is neither a host nor a record. `static` says that they do not exist,
      `always_nxdomain` blocks the whole zone. Without the zone here, the resolver asks the Internet.
    type: object
    additionalProperties: {type: string}
  forward:
    description: >-
      Other resolvers, by the zone for which they are asked. `.` is everything. A server with a name, such as
      `9.9.9.9#dns.quad9.net`, is queried over TLS. Answers about zones other than `.` need no signature.
    type: object
    additionalProperties: {type: array, minItems: 1, items: {type: string, pattern: "^\\S+$"}}
  search:
    description: "Domains in which the host looks for short names. Default: those that it already has."
    type: array
    items: {type: string}
  settings:
    description: >-
      Other settings as in the section `server` of unbound.conf. A mapping is a section of its own, such as `auth-zone`. A
      list repeats the setting. If another program needs port 53, set another `port`: the host then keeps its resolver.
    type: object
    required: [port]
