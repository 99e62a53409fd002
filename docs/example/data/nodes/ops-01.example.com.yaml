role: operations
deployment: {ssh_host: 192.0.2.15}

# Only this host can read the metrics of the others.
prometheus: {address: 192.0.2.15}
