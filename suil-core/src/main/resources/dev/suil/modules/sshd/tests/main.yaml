the example:
  config: &example
    users: [deploy]
    groups: [ops]
    settings: {Banner: /etc/issue.net}
    match:
      Group upload: {ForceCommand: internal-sftp, ChrootDirectory: /srv/upload}
  facts: {login: deploy}

an applied host stays as it is:
  config: *example
  facts: {login: deploy}
  state: applied
  want: nothing

root can log in if suil does:
  facts: {login: root}
  state:
    from: applied
    file: {/etc/ssh/sshd_config: {content: PermitRootLogin no}}

the Red Hat family keeps its crypto policy, unless the data has algorithms:
  os: redhat/9
  config:
    settings: {MACs: hmac-sha2-512, X11Forwarding: yes}
  facts: {login: deploy}

a keyword in lower case would lose to its default:
  config:
    settings: {clientaliveinterval: 60}
  want:
    problems: [sshd would ignore clientaliveinterval]

a password for one user:
  config:
    settings: {PasswordAuthentication: yes}
    match: {User ann: {AuthenticationMethods: password}}
  facts: {login: deploy}
  state: applied
  want: nothing

the section of OS Login stays without a last line break:
  facts:
    login: deploy
    os_login: {top: "", bottom: "#### End Google OS Login control section. ####"}
  state:
    from: applied
    file: {/etc/ssh/sshd_config: {content: ""}}
