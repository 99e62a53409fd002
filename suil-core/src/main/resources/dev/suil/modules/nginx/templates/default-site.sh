# Prints the site that answers for unknown host names until this module has written nginx.conf.
# shellcheck shell=sh
if [ -e /etc/nginx/sites-enabled/default ]; then
  echo /etc/nginx/sites-enabled/default
elif [ -s /etc/nginx/nginx.conf ] && ! suil_wrote /etc/nginx/nginx.conf; then
  grep -lsE '^[^#]*listen\s' /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/* | sed 's/^/the first site, such as /; q'
fi
