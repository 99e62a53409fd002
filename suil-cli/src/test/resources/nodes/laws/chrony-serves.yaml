pasts: [chrony-serves]
works: chronyd -Q -t 20 'server 127.0.0.1 iburst maxsamples 1' 2>&1 | grep 'System clock wrong by'
steps:
  - role: {modules: [chrony], chrony: {servers: [127.0.0.9], settings: {allow: 127.0.0.1, local: stratum 7}}}
    holds: chronyc -n tracking | grep 'Stratum.* 7$'
  - role: {modules: [chrony], chrony: {servers: [127.0.0.9], settings: {refclock: PHC /dev/ptp-missing}}}
    exit: 1
    says: [/dev/ptp-missing, rolled back]
