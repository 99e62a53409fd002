type: object
additionalProperties: false
properties:
  unwanted_packages: {description: Packages to remove with their settings., $ref: "#/$defs/strings"}
  ctrl_alt_del: {description: Whether these keys restart the host., type: boolean}
  core_dumps: {description: Whether programs that crash leave a copy of their memory., type: boolean}
  su: {description: Whether all users can start `su`., type: boolean}

  sysctl: {description: Kernel settings., $ref: "#/$defs/settings"}
  blocked_modules: {description: "Kernel modules that are never loaded, except for file systems in use.", $ref: "#/$defs/strings"}
  mounts:
    description: File systems with safer options.
    type: object
    additionalProperties:
      type: object
      required: [device, type, options]
      properties: {device: {type: string}, type: {type: string}, options: {type: string}}
  ufw: {description: "Settings of the firewall ufw, if it is installed.", $ref: "#/$defs/settings"}

  audit: {description: Whether the host has an audit log., type: boolean}
  auditd: {description: "Settings of the audit log, as in auditd.conf(5).", $ref: "#/$defs/settings"}

  login: {description: "Settings of login.defs(5). The days for passwords also apply to existing users.", $ref: "#/$defs/settings"}
  password_rules: {description: "What a new password must have, as for pam_passwdqc(8).", type: string}
  lockout: {description: "When failed logins lock an account, as in faillock.conf(5). Empty for never.", $ref: "#/$defs/settings"}
  root_terminals: {description: Where root can log in without SSH., $ref: "#/$defs/strings"}
  idle_logout: {description: Seconds after which an idle shell ends; 0 for never., type: integer, minimum: 0}
  users:
    type: object
    additionalProperties: false
    properties:
      ignore: {description: Users that this module never changes., $ref: "#/$defs/strings"}
      no_expiry: {description: Users whose passwords do not expire., $ref: "#/$defs/strings"}
      open_homes: {description: Users whose home others can read., $ref: "#/$defs/strings"}
      keep_netrc: {description: "Users who keep .netrc and .rhosts, which can contain passwords.", $ref: "#/$defs/strings"}

  program_folders: {description: Folders in which only root can change programs., $ref: "#/$defs/strings"}
  privileged:
    description: Programs that run with the rights of their owner or group.
    type: object
    additionalProperties: false
    properties:
      forbidden: {description: Programs that lose this right., $ref: "#/$defs/strings"}
      only_allowed: {description: Whether all programs lose it that are not `allowed`., type: boolean}
      allowed: {description: Programs that keep it., $ref: "#/$defs/strings"}
$defs:
  strings: {type: array, items: {type: string}}
  settings:
    type: object
    additionalProperties: {type: [string, number, boolean]}
