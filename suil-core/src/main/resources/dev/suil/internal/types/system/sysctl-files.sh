# Prints the lines of the files that set kernel settings, each after the name of its file and a colon.
# shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
# shellcheck shell=sh
set --
for file in /etc/sysctl.d/*.conf /run/sysctl.d/*.conf /usr/local/lib/sysctl.d/*.conf /usr/lib/sysctl.d/*.conf; do
  # A file in /etc hides others of its name.
  case $file in /etc/*) ;; *) [ ! -e "/etc/sysctl.d/${file##*/}" ] || continue ;; esac
  [ "$file" -ef /etc/sysctl.conf ] || set -- "$@" "$file"
done
if [ -f /etc/ufw/ufw.conf ] && grep -q '^ENABLED=yes' /etc/ufw/ufw.conf; then set -- "$@" /etc/ufw/sysctl.conf; fi
LC_ALL=C grep -sH '^[[:space:]]*[-a-z][^=]*=' "$@" /etc/sysctl.conf
echo end
