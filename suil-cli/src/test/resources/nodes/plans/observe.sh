# Prints what a host has, one thing on each line: its kind, its name and its state, with tabs between them.
# It does not use suil, and leaves out suil's own state, except its lists of copied files.
# shellcheck shell=sh
exec 2>/dev/null
cd / || exit
roots='/etc /srv /home /mnt /opt /usr/local /root/.ssh /var/cache/portal* /var/spool/cron /var/spool/jobs /var/www/site /var/lib/app /var/lib/metrics /var/log/import.log /var/log/export.log'
# shellcheck disable=SC2086 # the roots are words
{
  find $roots \( -name .git -o -name .suil-archive -o -name 'law*.answers' -o -name 'draw*.log' \) -prune \
    -o -printf 'path\t%p\t%y %m %U:%G %l\n'
  find $roots -name .git -prune -o -type f ! -name .suil-archive ! -name 'law*.answers' ! -name 'draw*.log' -print0 |
    xargs -0 md5sum | sed 's/^\([^ ]*\)  \(.*\)/content\t\2\t\1/'
  find $roots -name .git -prune -print | while read -r git; do
    printf 'content\t%s\t%s\n' "$git" "$(cat "$git/HEAD" "$git/config" "$git"/refs/heads/* | md5sum)"
  done
}
find /srv -type f -empty -printf 'touched\t%p\t%T@\n'
findmnt -rn -o TARGET,SOURCE,FSTYPE,OPTIONS | sed -n 's,^\(/srv[^ ]*\) ,mount\t\1\t,p'

awk -F : '$3 == 0 || $3 >= 900 && $3 < 60000 { print $1, $3, $6, $7 }' /etc/passwd | while read -r name uid home shell; do
  expires=$(awk -F : -v name="$name" '$1 == name { print $8 }' /etc/shadow)
  case $shell in
    */nologin | */false) ;;
    *) [ "$expires" = 1 ] || { [ "$uid" -gt 0 ] && [ "$uid" -lt 1000 ]; } || printf 'login\t%s\t\n' "$name" ;;
  esac
  printf 'limits\t%s\t%s\n' "$name" "$(awk -F : -v name="$name" '$1 == name { print $2, $8 }' /etc/shadow | md5sum)"
  for group in $(id -Gn "$name"); do [ "$group" = "$name" ] || printf 'member\t%s %s\t\n' "$name" "$group"; done
  cat "$home/.ssh/authorized_keys" "$home/.ssh/authorized_keys2" |
    sed -n "/^ *#/d; s/\(.*ssh-[^ ]* [^ ]*\).*/key\t$name \1\t/p"
done
awk -F : '/^law/ { for (i = split($4, names, ","); i > 0; i--) print "member\t" names[i] " " $1 "\t" }' /etc/group
for list in /var/lib/suil/folders/*; do
  sed -n "1s/^of  \(.*\)/listed\t\1\t$(md5sum <"$list")/p" "$list"
done
# Only the accounts that a rule or a group names can have rights, and sudo takes long to answer for each.
for name in $({ cat /etc/sudoers /etc/sudoers.d/* | awk '{ print $1 }'; id -un 1000; getent group sudo | cut -d : -f 4 | tr , '\n'
  awk -F : '$4 == 27 { print $1 }' /etc/passwd; } | grep '^[a-z]' | sort -u); do
  sudo -l -U "$name" | sed -n "s/^ *(/sudo\t$name (/p" | sed 's/$/\t/'
done

ss -Hltun | awk '$5 !~ /^(127|\[::1)/ { sub(/.*:/, "", $5); print "listens\t" $5 "/" $1 "\t" }' | sort -u
nft -s list table inet suil | sed -n 's/^[[:space:]]*\(.*\(accept\|drop\|reject\).*\)/rule\t\1\t/p'
dpkg-query -Wf 'package\t${Package}\t${Version} ${db:Status-Abbrev}\n'
systemctl list-units --all --plain --no-legend --type=service,timer | awk '$1 !~ /^(user|systemd-|suil-undo|run-|ssh@|apt-daily|phpsession|logrotate\.service|man-db|e2scrub|dpkg-db|fstrim)/ { print $1 }' |
  xargs systemctl show -p Id,InvocationID,ActiveState,ExecReload |
  awk -v RS= -F '\n' '{ id = ""; state = ""; reload = ""
    for (i = 1; i <= NF; i++) if ($i ~ /^Id=/) id = substr($i, 4); else if ($i ~ /^ExecReload=/) reload = reload $i; else state = state " " $i
    if (state !~ /InvocationID= /) print "unit\t" id "\t" state
    if (reload ~ /pid=[1-9]/) print "reloaded\t" id "\t" reload }'
sysctl -a -r '^(net\.ipv4\.(tcp|ip)_|vm\.swappiness)' | sed 's/^\([^ ]*\) = /kernel\t\1\t/'
printf 'kernel\thostname\t%s\n' "$(hostname)"
printf 'database\tmariadb\t%s\n' "$(mariadb -BNe 'SELECT * FROM mysql.global_priv; SELECT * FROM mysql.db; SELECT * FROM information_schema.schemata' | md5sum)"
for port in 5432 5433; do
  [ -S "/run/postgresql/.s.PGSQL.$port" ] || continue
  printf 'database\t%s\t%s\n' "$port" "$(runuser -u postgres -- pg_dumpall -p "$port" -s | grep -v restrict | md5sum)"
done
awk '{ count[$0]++ } END { for (name in count) print "ran\t" name "\t" count[name] }' /run/ran
exit 0
