# Apache serves its default site on port 80.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install apache2
echo apache >/var/www/html/index.html
