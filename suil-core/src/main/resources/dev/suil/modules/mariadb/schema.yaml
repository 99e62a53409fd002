type: object
additionalProperties: false
properties:
  users:
    description: >-
      The users, by name. Each can connect from this host and from all `clients`. A user without `password` can only
      connect as the Linux user with the same name.
    type: object
    propertyNames: {pattern: "^(?!root$)[^@'\\s]+$"}
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        password: {description: "The password, encrypted with `suil encrypt`.", type: string}
        privileges:
          description: "All privileges of the user, by database or table, such as `shop.*: ALL`."
          type: object
          additionalProperties: {type: string}
        absent: {description: Remove the user., type: boolean}
  databases:
    description: The databases, by name.
    type: object
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        charset: {description: "The character set of new tables. Default: that of the server, `utf8mb4`.", type: string}
        collation: {description: "How text is sorted and compared. Default: that of the character set.", type: string}
        absent: {description: Remove the database if it has no tables., type: boolean}
        remove_data: {description: "With `absent`: remove it with all its data.", type: boolean}
  settings:
    description: >-
      Settings of the server, as in the section `[mysqld]` of my.cnf. suil quotes a value unless it is in quotes already. A
      change restarts the server. suil reports a setting that `SET GLOBAL` or a later file overrides.
    type: object
    additionalProperties: {type: [string, number, boolean]}
  from:
    description: >-
      The address from which this host connects to MariaDB servers. It also works on hosts without this module: all
      servers allow the address.
    anyOf: [{$ref: "#/$defs/address"}, {type: array, items: {$ref: "#/$defs/address"}}]
  allow:
    description: More addresses that can connect to this server, and networks with a prefix length of 8, 16 or 24.
    type: array
    items: {$ref: "#/$defs/address"}
  clients:
    description: >-
      All clients that can connect, collected from `allow` and each host's `from`. There is no need to change it. The
      accounts of a former client are dropped, or only locked while they define a view, trigger, routine or event.
    type: array
    items: {$ref: "#/$defs/address"}
$defs:
  address: {type: string, pattern: "^([0-9.]+(/(8|16|24))?|[0-9a-fA-F:]+)$"}
