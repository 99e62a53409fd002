type: object
additionalProperties: false
properties:
  port: {description: The port of the server., type: integer, minimum: 1, maximum: 65535}
  users:
    description: "The users who can log in. Default: everyone who has a key, unless you set `groups` or the host had its own list."
    x-empty-allows-all: true
    $ref: "#/$defs/strings"
  groups:
    description: "Groups whose members can log in. If you set `users` or `groups`, no other user can."
    x-empty-allows-all: true
    $ref: "#/$defs/strings"
  settings:
    description: >-
      Settings of the server, as in sshd_config(5). `AllowTcpForwarding` is on for a [jump host](../ssh.md#jump-hosts).
      Root can log in only if suil does, unless you set `PermitRootLogin`. `X11Forwarding` is off unless you set it.
    $ref: "#/$defs/settings"
  match:
    description: "Settings for some users, groups or addresses, such as `Group sftp`."
    type: object
    additionalProperties: {$ref: "#/$defs/settings"}
  drop:
    description: >-
      Keywords of the host's own `sshd_config` that are not [kept](../ready-modules.md#what-a-host-keeps), such as `DenyGroups`.
    $ref: "#/$defs/strings"
  client:
    description: "Settings of the client, as in ssh_config(5). A client without GSSAPI does not get `GSSAPIAuthentication: no`."
    $ref: "#/$defs/settings"
$defs:
  strings: {type: array, items: {type: string}}
  settings:
    type: object
    additionalProperties: {type: [string, number, boolean, array], x-empty-allows-all: true}
