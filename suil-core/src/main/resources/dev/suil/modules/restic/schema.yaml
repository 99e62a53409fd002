type: object
additionalProperties: false
required: [repository, password]
properties:
  repository:
    description: >-
      Where the backups are, in restic's notation: a folder such as `/srv/backup`, or `sftp:backup@example.com:/srv/{node}`,
      `rest:https://example.com/{node}` or `s3:https://s3.example.com/backup/{node}`. `{node}` stands for the name of the
      node. Each host should have its own repository. A plan warns if a new name or place starts an empty one. If this is
      a secret, it warns only of a new name.
    type: string
    minLength: 1
  password:
    description: The password that encrypts the backups. Without it they are lost, so keep it in another place too.
    type: string
    minLength: 1
  old_passwords:
    description: >-
      To change `password`, put the old one here. suil adds the new password to the repository, and then removes the old
      ones. The backups stay.
    type: array
    items: {type: string, minLength: 1}
  environment:
    description: Variables for restic, such as `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`.
    type: object
    propertyNames: {pattern: "^[A-Za-z_][A-Za-z0-9_]*$"}
    additionalProperties: {type: string}
  ssh_key: {description: "For `sftp`: the private key with which root logs in.", type: string}
  host_key:
    description: "For `sftp`: the public key of the server, as in `/etc/ssh/ssh_host_ed25519_key.pub` there."
    type: string
  paths:
    description: >-
      The files and folders to back up. If a path is a link or goes through one, its target is backed up too, under its
      real path. A new path that is missing after all modules fails the apply, unless a snapshot has it. One that
      goes later gets a warning, and fails the backup. Links inside a folder are not followed;
      suil warns of those at its top level.
    type: array
    items: {type: string, pattern: '^/[^\n\r]*$'}
  exclude:
    description: What to leave out of them, such as `/home/*/tmp` or `*.iso`.
    type: array
    items: {type: string}
  dumps:
    description: >-
      Commands that print the content of a database, by name. The output of `postgresql` is the file
      `/var/backups/restic/postgresql` in the backup. The modules `postgresql`, `mariadb` and `redis` add theirs; `""`
      leaves one out. An apply [tries only theirs](../ready-modules.md#backups), and never runs yours.
    type: object
    propertyNames: {pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"}
    additionalProperties: {type: string}
  schedule:
    description: >-
      When to back up, as in a systemd timer: `04:00` or `Mon..Fri 22:00`. It starts up to half an hour later.
    type: string
    pattern: '^[^\x00-\x1f\\]*$'
  keep:
    description: >-
      How many complete backups to keep, such as `daily` or `within`, as for `restic forget`. Older ones are removed. Your
      rules add to the defaults, unless you write `!replace`. A
      change that removes more [needs a reviewed plan](../ready-modules.md#folders-ports-and-retention).
    type: object
    propertyNames: {pattern: "^[a-z][a-z-]*$"}
    additionalProperties: {type: [integer, string]}
  settings:
    description: Other options of `restic backup` without their dashes, such as `limit-upload`.
    type: object
    propertyNames: {pattern: "^[a-z][a-z0-9-]*$"}
    additionalProperties: {type: [boolean, number, string]}
