# Prints the site that answers for unknown host names until this module has written nginx.conf.
# shellcheck shell=sh
if [ -e /etc/nginx/sites-enabled/default ]; then
  echo /etc/nginx/sites-enabled/default
elif [ -f /etc/nginx/nginx.conf ] && read -r first </etc/nginx/nginx.conf; then
  case $first in '# Changes made here by hand'*) exit ;; esac
  grep -lsE '^[^#]*listen\s' /etc/nginx/conf.d/*.conf /etc/nginx/sites-enabled/* | sed 's/^/the first site, such as /; q'
fi
