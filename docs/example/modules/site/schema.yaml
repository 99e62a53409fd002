type: object
required: [folder]
additionalProperties: false
properties:
  folder: {description: The folder that contains everything., type: string}
  notice: {description: The second line of the message of the day., type: string}
  upload_limit: {description: The largest upload., type: string, pattern: "^[0-9]+[km]$"}
  sites:
    description: The sites by name.
    type: object
    additionalProperties:
      type: object
      required: [port, title]
      additionalProperties: false
      properties:
        port: {type: integer}
        title: {type: string}
