type: object
additionalProperties: false
properties:
  servers:
    description: >-
      The time servers, each with its options if it needs any, such as `time.example.com nts`. Default: the
      distribution's servers.
    type: array
    items: {type: string}
  settings:
    description: "Other lines of the configuration, as in chrony.conf(5). One that is only a word has an empty value."
    type: object
    additionalProperties: {type: [string, number, array]}
