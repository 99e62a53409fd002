packages: [chrony]
steps:
  - role: {modules: [chrony]}
    hides: [RISK]
    holds: grep -x 'sourcedir /run/chrony-dhcp' /etc/chrony/chrony.conf
