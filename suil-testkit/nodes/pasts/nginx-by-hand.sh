# nginx serves sites that were made by hand: the default site, a blog that takes uploads, and a site on port 8081.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install nginx
echo 'default page' >/var/www/html/index.html
cat >/etc/nginx/sites-available/blog <<'END'
server {
    listen 80;
    server_name blog.example.com; # and not old.example.com
    location / { proxy_pass http://127.0.0.1:8081; }
}
END
ln -s ../sites-available/blog /etc/nginx/sites-enabled/blog
echo 'server { listen 8081; return 200 blog; }' >/etc/nginx/conf.d/backend.conf
systemctl restart nginx
