# nginx.conf was edited by hand: it has a site of its own, and a log format that another site needs.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install nginx
sed -i '/^http {/a log_format timed escape=json "took";\nserver { listen 8082; server_name status.example.com; return 204; }' \
  /etc/nginx/nginx.conf
echo 'server { listen 8083; access_log /var/log/nginx/timed.log timed; return 204; }' >/etc/nginx/conf.d/timed.conf
systemctl restart nginx
