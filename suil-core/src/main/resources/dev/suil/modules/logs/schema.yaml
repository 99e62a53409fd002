type: object
additionalProperties: false
properties:
  size: {description: "The maximum disk space for the journal, such as `500M`.", type: string, pattern: "^[0-9]+[KMGT]?$"}
  settings:
    description: "Other settings of the journal, as in journald.conf(5), such as `MaxRetentionSec: 90day`."
    type: object
    additionalProperties: {type: [string, number, boolean]}
  files:
    description: Log files of programs that do not use the journal, by a name of your choice.
    type: object
    propertyNames: {pattern: "^[A-Za-z0-9][A-Za-z0-9_-]*$"}
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        paths: {description: "The files, such as `/srv/app/log/*.log`.", type: array, items: {type: string, pattern: "^/"}}
        days: {description: How many days they are kept., type: integer, minimum: 0, default: 14}
        reload:
          description: "A service that opens a new file when it is reloaded. Default: the file is copied and emptied."
          type: string
          pattern: "^[A-Za-z0-9_@.:*\\\\ -]*$"
        settings:
          description: "Other settings, as in logrotate(8), such as `su: app app` if the folder belongs to the user `app`."
          type: object
          additionalProperties: {type: [string, number]}
        absent: {description: Do not rotate these files any more., type: boolean}
