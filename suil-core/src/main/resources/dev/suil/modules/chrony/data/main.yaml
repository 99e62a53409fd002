chrony:
  servers: []
  drop: []
  settings:
    driftfile: /var/lib/chrony/chrony.drift
    ntsdumpdir: /var/lib/chrony
    # Correct a clock that is wrong by more than a second at once, but only at startup.
    makestep: 1 3
    rtcsync: ""
