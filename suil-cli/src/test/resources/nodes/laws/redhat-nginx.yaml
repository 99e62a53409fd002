releases: [bookworm]
packages: [curl, nginx]
pasts: [redhat]
works: curl -sS -H 'Host:www.example.com' http://127.0.0.1/
steps:
  - before: |
      sed -i 's/^Name:.*/Name: nginx/; /^Provides/d' /root/system.spec
      rpmbuild -bb --quiet /root/system.spec
      rpm -i --nosignature /root/rpmbuild/RPMS/noarch/nginx-1-1.noarch.rpm
      systemctl stop nginx
      usermod -l nginx www-data
      groupmod -n nginx www-data
      rm -r /etc/nginx/sites-enabled /etc/nginx/modules-enabled
      echo 'server { listen 8080; return 200 application; }' >/etc/nginx/conf.d/backend.conf
    role: {modules: [nginx], nginx: {sites: {www.example.com: {proxy: "127.0.0.1:8080"}}}}
    holds: curl -fsS -H 'Host:www.example.com' http://127.0.0.1/ | grep application
