app:
  settings:
    Type: exec    # otherwise the health check can start before the application does
    Restart: on-failure
    RestartSec: 5
    UMask: "0027"
    NoNewPrivileges: yes
    CapabilityBoundingSet: ""
    ProtectSystem: strict
    ProtectHome: yes
    ProtectProc: invisible
    ProtectClock: yes
    ProtectHostname: yes
    ProtectControlGroups: yes
    ProtectKernelLogs: yes
    ProtectKernelModules: yes
    ProtectKernelTunables: yes
    PrivateTmp: yes
    PrivateDevices: yes
    RestrictAddressFamilies: AF_INET AF_INET6 AF_UNIX AF_NETLINK
    RestrictNamespaces: yes
    RestrictRealtime: yes
    RestrictSUIDSGID: yes
    LockPersonality: yes
    SystemCallArchitectures: native
    SystemCallFilter: "@system-service"
    SystemCallErrorNumber: EPERM
  apps: {}

restic:
  paths: [/var/lib/app]
