type: object
additionalProperties: false
properties:
  ignore:
    description: Addresses and networks that are never blocked, such as those of your office.
    type: array
    items: {type: string}
  jails:
    description: >-
      What to watch, by the name of a fail2ban filter such as `nginx-http-auth`, with settings as in jail.conf(5).
      `enabled: false` switches one off.
    type: object
    additionalProperties: {$ref: "#/$defs/settings"}
  settings:
    description: "Settings for all jails, such as `maxretry` and `bantime`."
    $ref: "#/$defs/settings"
$defs:
  settings:
    type: object
    additionalProperties: {type: [string, number, boolean, array]}
