type: object
additionalProperties: false
properties:
  open:
    description: The open ports, by a name of your choice. Other modules add theirs. SSH is always open.
    type: object
    propertyNames: {pattern: "^(?!default$)[A-Za-z0-9][A-Za-z0-9_-]*$"}
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        ports:
          description: "One or more ports, or ranges such as `8000-8100`. Default: all ports, for the addresses in `from`."
          $ref: "#/$defs/strings"
        protocol: {description: "`tcp`, `udp` or both. Default: `tcp`.", $ref: "#/$defs/strings"}
        from: {description: "The addresses and networks that can use the ports. Default: everyone.", $ref: "#/$defs/strings"}
        absent: {description: Close the ports., type: boolean}
  policy: {description: "What happens to all other packets: `drop` ignores them, `reject` also informs the sender.", enum: [drop, reject]}
  unit:
    description: Other ready modules look this up to see that the node has this module. There is no need to set it.
    enum: [suil-firewall]
$defs:
  strings: {type: [string, integer, array], items: {type: [string, integer]}}
