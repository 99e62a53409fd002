the example:
  config:
    servers: [ntp1.example.com, time.example.net nts]

the defaults, on an applied host:
  state:
    from: applied
    file: {/etc/chrony/chrony.conf: {content: pool 2.debian.pool.ntp.org}}

an applied host stays as it is:
  state: applied
  want: nothing

a container has no clock of its own:
  facts: {container: lxc}
  state:
    from: applied
    service.systemd: {chrony.service: {active: inactive}}
  want: nothing

the Red Hat family has other names:
  os: redhat/9
