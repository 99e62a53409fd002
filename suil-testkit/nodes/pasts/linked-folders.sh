# Data was moved to a larger disk, and links lead there: /var/site, and /srv/uploads inside a real folder.
# shellcheck shell=sh
mkdir -p /data/www /data/uploads
echo page >/data/www/index.html
echo photo >/data/uploads/photo
ln -s /data/www /var/site
ln -s /data/uploads /srv/uploads
