type: object
additionalProperties: false
properties:
  sysctl:
    description: >-
      Kernel settings. Those that it does not have are left out. Forwarding stays as it is unless you set it, so
      containers and routers keep working. A host that gets its IPv6 address from a router keeps listening to it.
    $ref: "#/$defs/settings"
  kernel_modules:
    description: "Whether the kernel may load these modules, such as `squashfs: yes`. File systems in use always can."
    type: object
    additionalProperties: {type: boolean}
  mounts:
    description: Folders in memory, with the options of their mounts. A container has those of its host.
    type: object
    propertyNames: {pattern: "^/"}
    additionalProperties: {type: string}
  core_dumps: {description: Whether programs that crash leave a copy of their memory., type: boolean}
  login_defs:
    description: >-
      Settings for logins and new users, as in login.defs(5). The days after which a password expires do not affect logins
      with a key, except on the Red Hat family: there, the default `PASS_MAX_DAYS: 60` is left out.
    $ref: "#/$defs/settings"
  pwquality: {description: "What a new password must have, as in pwquality.conf(5).", $ref: "#/$defs/settings"}
  faillock:
    description: "How many wrong passwords lock an account, as in faillock.conf(5). `deny: 0` never locks it."
    $ref: "#/$defs/settings"
  no_setuid:
    description: Programs that lose the right to run as their owner or group.
    type: array
    items: {type: string, pattern: "^/"}
  drop:
    description: >-
      Names in the host's own `pwquality.conf` and `faillock.conf` that are not [kept](../ready-modules.md#what-a-host-keeps).
    type: array
    items: {type: string}
$defs:
  settings:
    type: object
    additionalProperties: {type: [string, number, boolean]}
