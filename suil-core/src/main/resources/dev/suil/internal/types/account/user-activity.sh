# Prints five lines for each user in the arguments. Needs user-processes.sh.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
users=$(awk -F : '
  BEGIN { for (i = 2; i < ARGC; i++) { name[i] = ARGV[i]; ARGV[i] = "" } }
  !($1 in uid) { uid[$1] = $3 }
  END { for (i = 2; i < ARGC; i++) print name[i] ":" uid[name[i]] }' /etc/passwd "$@") || exit 1
for user in $users; do
  name=${user%:*} uid=${user#*:} sharing='' processes='' units='' starts=''
  [ -z "$uid" ] || sharing=$(suil_sharing)
  if [ -n "$uid" ] && [ -z "$sharing" ]; then
    processes=$(for pid in $(suil_processes); do cat "/proc/$pid/comm" 2>/dev/null; done | tr -c 'A-Za-z0-9._\n-' _ | tr '\n' ' ')
    units=$(suil_units)
  fi
  for folder in /var/spool/cron/crontabs /var/spool/cron/tabs /var/spool/cron; do
    [ ! -f "$folder/$name" ] || starts='crontab'
  done
  [ ! -e "/var/lib/systemd/linger/$name" ] || starts="$starts linger"
  home=
  if [ -n "$uid" ] || [ -d "/home/$name" ]; then home=$(suil_own_home); fi
  printf 'sharing:%s\nprocesses:%s\nunits:%s\nstarts:%s\nhome:%s\n' "$sharing" "$processes" "$units" "$starts" "$home"
done
