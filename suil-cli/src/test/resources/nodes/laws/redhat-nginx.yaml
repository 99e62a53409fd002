packages: [curl]
pasts: [redhat]
steps:
  # nginx runs with the configuration of its package, which is no risk, and with systemd's limit of 1024 files.
  - before: |
      dnf -q -y install nginx
      systemctl enable --now nginx
      echo 'server { listen 8080; return 200 application; }' >/etc/nginx/conf.d/backend.conf
    role: {modules: [nginx], nginx: {sites: {www.example.com: {proxy: "127.0.0.1:8080"}}}}
    hides: [nginx.conf is replaced]
    holds: |
      curl -fsS -H 'Host:www.example.com' http://127.0.0.1/ | grep application
      # SELinux would deny the workers to raise their limit.
      ! grep rlimit /etc/nginx/nginx.conf || exit 1
      grep -E 'open files +16384' "/proc/$(pgrep -of '^nginx: worker')/limits"
      ! nginx -t 2>&1 | grep types_hash
