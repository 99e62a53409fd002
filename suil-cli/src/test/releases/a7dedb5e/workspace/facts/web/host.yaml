hostname: web
kernel: 7.3.0-fc-v892
cpus: 2
memory: 24101
fqdn: web
virtualisation: docker
mounts:
  - /
ipv4: {}
ipv6: {}
