type: object
additionalProperties: false
properties:
  address:
    description: >-
      The name or address at which prometheus reaches this host. Add the port if it is not 9100, and open it in `firewall`. `{node}` stands for the
      name of the node.
    type: string
    minLength: 1
  scrapers:
    description: Each node and its `prometheus.address`. There is no need to change it.
    type: array
    items: {type: string}
  clients:
    description: >-
      The addresses that may read the metrics, collected from each node's `prometheus.address`. For a Prometheus outside the
      workspace, set that key on this node; `0.0.0.0/0` admits everyone.
    type: array
    items: {type: string, pattern: "^[0-9a-fA-F.:]+(/[0-9]+)?$"}
  firewall:
    description: >-
      What guards the port: the module `firewall`, if the node has it. While the list is empty, a table of nftables
      admits only the `clients`. If you have a firewall of your own, name it, such as `[ufw]`.
    type: array
    items: {type: string}
  collectors:
    description: Also install Debian's tools that measure disks (SMART), sensors and pending upgrades.
    type: boolean
  settings:
    description: >-
      Options of the program without their dashes, such as `collector.wifi: no`. `prometheus-node-exporter --help` lists
      them.
    type: object
    propertyNames: {pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"}
    additionalProperties: {type: [boolean, number, string], pattern: "^[^'\\s]*$"}
