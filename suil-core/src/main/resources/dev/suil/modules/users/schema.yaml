type: object
additionalProperties: false
properties:
  accounts:
    description: The people, by user name.
    type: object
    propertyNames: {$ref: "#/$defs/name"}
    additionalProperties:
      type: object
      additionalProperties: false
      if: {not: {required: [absent]}}
      then: {required: [keys]}
      properties:
        name: {description: The full name., type: string}
        keys:
          description: The public keys with which this person logs in. Required unless `absent`. Other keys are removed, and `[]` removes all.
          type: array
          items: {type: string, pattern: "^(ssh|ecdsa|sk)-"}
        sudo:
          description: >-
            Whether this person may become root. With a `password`, sudo asks for it. Rules in other files of sudo stay. If one
            of them contradicts a stated `no`, the apply does all else, and fails.
          type: boolean
        groups:
          description: The groups of this person, who is removed from all others. Without it, from all.
          type: array
          items: {type: string}
        shell: {description: The login shell., type: string, pattern: "^/", default: /bin/bash}
        password:
          description: >-
            The hash of a password for sudo and the console, as `openssl passwd -6` prints it. Default: no password is
            valid.
          type: string
        uid: {description: The numeric user ID., type: integer, minimum: 0}
        absent:
          description: >-
            This person has left: suil closes the account, ends its services and processes, and removes the user and the
            crontab. The files in the home directory stay, and only root can read them until the person is back. If another user has the same ID,
            the processes and the home directory stay as they are.
          type: boolean
        remove_home: {description: "With `absent`, also remove the home directory.", type: boolean}
  groups:
    description: Groups to create, by name.
    type: object
    propertyNames: {$ref: "#/$defs/name"}
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        gid: {description: The numeric group ID., type: integer, minimum: 0}
        absent: {description: Remove the group., type: boolean}
$defs:
  name: {type: string, pattern: "^[a-z_][a-z0-9_.-]*$"}
