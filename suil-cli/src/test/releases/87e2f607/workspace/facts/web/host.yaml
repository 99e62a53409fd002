hostname: web
kernel: 7.3.0-fc-v793
cpus: 2
memory: 24102
fqdn: web
virtualisation: docker
mounts:
  - /
  - /run/netns
ipv4: {}
ipv6: {}
