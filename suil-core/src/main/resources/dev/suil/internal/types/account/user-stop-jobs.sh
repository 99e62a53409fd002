# Removes what would start processes for the user $name. The next user of that name would get it.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name
for folder in /var/spool/cron/crontabs /var/spool/cron/tabs /var/spool/cron; do
  [ ! -f "$folder/$name" ] || (suil_enter "$folder"; rm -f -- "./$name")
done
if [ -e "/var/lib/systemd/linger/$name" ]; then
  loginctl disable-linger -- "$name" 2>/dev/null </dev/null || :
  rm -f "/var/lib/systemd/linger/$name"
fi
