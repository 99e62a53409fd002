type: object
additionalProperties: false
properties:
  password:
    description: The password, encrypted with `suil encrypt`. Without it, only this host itself can connect.
    type: string
  memory:
    description: "How much memory the data can use, such as `512mb`. Default: all."
    type: string
    pattern: "^[0-9]+([kKmMgG][bB]?)?$"
  persistence:
    description: >-
      What a restart of the host keeps: `snapshots` keeps the data of the last snapshot, which is at most an hour old if
      little changes, and a minute if much does. `log` also keeps everything up to the last second. `none` keeps nothing.
    enum: [snapshots, log, none]
  settings:
    description: >-
      Other settings as in redis.conf. A list gives one line for each item. A change restarts the server, as a new
      `password` does; the other keys here change the running one. suil quotes a value unless it is in quotes already or the setting takes several
      arguments, such as `user` or `replicaof`. It reports a setting that `CONFIG SET` has changed. If a server that was set
      up by hand has its data in another place, set `dir` or `dbfilename` to that place. See also
      [moving data](../ready-modules.md#folders-ports-and-retention).
    type: object
    propertyNames: {not: {enum: [requirepass, maxmemory, save, appendonly, bind]}}
    additionalProperties:
      anyOf: [{$ref: "#/$defs/value"}, {type: array, items: {$ref: "#/$defs/value"}}]
  from:
    description: >-
      The address from which this host connects to Redis servers. It also works on hosts without this module: all
      servers allow the address.
    anyOf: [{$ref: "#/$defs/address"}, {type: array, items: {$ref: "#/$defs/address"}}]
  allow:
    description: More addresses and networks that can connect to this server.
    type: array
    items: {$ref: "#/$defs/address"}
  clients:
    description: >-
      All clients that can connect, collected from `allow` and each host's `from`. There is no need to change it.
    type: array
    items: {$ref: "#/$defs/address"}
  firewall:
    description: >-
      What guards the port: the module `firewall`, if the node has it. While the list is empty, a table of nftables
      admits only the `clients`. If you have a firewall of your own, name it, such as `[ufw]`.
    type: array
    items: {type: string}
  drop:
    description: >-
      Access rules of the host's own `redis.conf` that [may be lost](../ready-modules.md#what-a-host-keeps), such as `requirepass`.
    type: array
    items: {type: string}
$defs:
  address: {type: string, pattern: "^[0-9a-fA-F.:]+(/[0-9]+)?$"}
  value: {type: [string, number, boolean]}
