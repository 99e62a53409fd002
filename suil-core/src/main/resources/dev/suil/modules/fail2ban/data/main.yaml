fail2ban:
  ignore: []
  settings:
    banaction: nftables
    banaction_allports: nftables[type=allports]
    # Each ban of the same address lasts longer
    bantime.increment: true
    bantime.maxtime: 1w
  jails:
    sshd:
      backend: systemd
      mode: extra
      # A server that accepts only keys logs this if a client tries a password.
      failregex: |-
        %(known/failregex)s
        ^Connection (?:closed|reset) by authenticating user <F-USER>\S+</F-USER> <HOST>
