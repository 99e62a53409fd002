type: object
additionalProperties: false
properties:
  servers:
    description: >-
      The time servers, each with its options if it needs any, such as `time.example.com nts`. Default: the
      sources that the host had, or else the distribution's servers.
    type: array
    items: {type: string}
  settings:
    description: "Other lines of the configuration, as in chrony.conf(5). One that is only a word has an empty value."
    type: object
    additionalProperties: {type: [string, number, array]}
  drop:
    description: "Keywords of the host's own `chrony.conf` that are not [kept](../ready-modules.md#what-a-host-keeps), such as `allow`."
    type: array
    items: {type: string}
