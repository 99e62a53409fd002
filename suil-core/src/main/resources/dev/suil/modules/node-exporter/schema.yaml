type: object
additionalProperties: false
properties:
  address:
    description: >-
      The name or address at which prometheus reaches this host. Add the port if it is not 9100, and open it in `firewall`. `{node}` stands for the
      name of the node.
    type: string
    minLength: 1
  collectors:
    description: Also install Debian's tools that measure disks (SMART), sensors and pending upgrades.
    type: boolean
  settings:
    description: >-
      Options of the program without their dashes, such as `collector.wifi: no`. `prometheus-node-exporter --help` lists
      them.
    type: object
    additionalProperties: {type: [boolean, number, string], pattern: "^[^'\\s]*$"}
