packages: [chrony]
steps:
  - role: {modules: [chrony]}
    hides: [Risks]
    holds: grep -x 'sourcedir /run/chrony-dhcp' /etc/chrony/chrony.conf
