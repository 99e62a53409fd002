type: object
additionalProperties: false
properties:
  users:
    description: The users, by name. A user without `password` can only connect as the Linux user with the same name.
    type: object
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        password: {description: "The password, encrypted with `suil encrypt`.", type: string}
        privileges:
          description: >-
            What the user can do in other users' databases: `read`, `write` or `none` for each database.
          type: object
          additionalProperties: {type: string}
        attributes:
          description: >-
            All attributes of the user, such as `[login, createdb]` or `[login, replication]`. An empty list makes a group.
          $ref: "#/$defs/strings"
        member_of: {description: All groups and other users whose privileges this user has too., $ref: "#/$defs/strings"}
        absent: {description: Remove the user., type: boolean}
  databases:
    description: >-
      The databases, by name. A new one admits only its owner, the owner's members and users with `privileges` in it. One that
      exists already keeps its rules.
    type: object
    additionalProperties:
      type: object
      additionalProperties: false
      properties:
        owner:
          description: "The user who can do everything in it. A new one gets the old one's tables. Default: only `postgres` can."
          type: string
        extensions: {description: "Extensions that it has, such as `pg_trgm`.", $ref: "#/$defs/strings"}
        locale:
          description: >-
            How text is sorted, such as `de_DE.UTF-8`. It cannot be changed later. Default: that of the host when the
            server was installed.
          type: string
        absent: {description: Remove the database if it has no tables., type: boolean}
        remove_data: {description: "With `absent`: remove it with all its data.", type: boolean}
  settings:
    description: >-
      Settings as in postgresql.conf, without quotes or escapes. suil restarts the server only if a changed setting needs
      it. It reports a setting that `ALTER SYSTEM` or another file overrides. The settings are in `conf.d/settings.conf`;
      secrets are in `secret-settings.conf`, which only `postgres` can read.
    type: object
    additionalProperties: {type: [string, number, boolean]}
  from:
    description: >-
      The address from which this host connects to PostgreSQL servers. It also works on hosts without this module: all
      servers allow the address.
    anyOf: [{$ref: "#/$defs/address"}, {type: array, items: {$ref: "#/$defs/address"}}]
  allow:
    description: More addresses and networks that can connect to this server, with TLS and a password.
    type: array
    items: {$ref: "#/$defs/address"}
  clients:
    description: All clients that can connect, collected from `allow` and each host's `from`. There is no need to change it.
    type: array
    items: {$ref: "#/$defs/address"}
  access:
    description: >-
      Lines of pg_hba.conf before those of this module, such as `hostssl replication standby 192.0.2.11/32 scram-sha-256`.
      The first line that matches counts, so suil refuses a `reject` that an earlier line hides.
    type: array
    items: {type: string, pattern: "^(local|host(no)?(ssl|gssenc)?)( +\\S+){3,}"}
  packages:
    description: Packages with extensions, such as `postgresql-15-postgis-3`.
    $ref: "#/$defs/strings"
  version:
    description: >-
      The major version. Default: that of the release. If the module has already set up a cluster of another
      version, as before an upgrade of the release, it keeps using that one, and warns until you have moved
      the data with `pg_upgradecluster`.
    type: integer
  drop:
    description: >-
      Lines with `reject` in the host's own `pg_hba.conf` that [may be lost](../ready-modules.md#what-a-host-keeps).
    type: array
    items: {type: string}
$defs:
  address: {type: string, pattern: "^[0-9a-fA-F.:]+(/[0-9]+)?$"}
  strings: {type: array, items: {type: string}}
