# Prints the key files with a key, and then the other ways to get in, of each user in the arguments.
# Needs user-processes.sh, and sshd-settings.sh as a function.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
setting() { printf '%s\n' "$settings" | sed -n "s/^$1 //p" | grep -vx none; }
for name; do
  ways=''
  entry=$(awk -F : -v name="$name" '$1 == name { print; exit }' /etc/passwd)
  [ -n "$entry" ] || ! entry=$(getent passwd "$name" 2>/dev/null) || ways=directory
  IFS=: read -r _ _ uid _ comment home shell <<EOT
$entry
EOT
  if [ -z "$entry" ] || [ "$comment" = 'closed by suil' ]; then
    echo ways:
    continue
  fi
  case $shell in */nologin | */false) shell='' ;; *) shell=yes ;; esac
  state=$(awk -F : -v name="$name" -v now="$(date +%s)" '$1 == name {
    print ($8 > 0 && $8 * 86400 <= now ? "expired" : $2 ~ /^[!*]/ ? "" : "password"); exit }' /etc/shadow 2>/dev/null)
  if [ "$state" != expired ]; then
    ways="$ways $state"
    settings=$(suil_sshd_settings -C "user=$name,host=localhost,addr=127.0.0.1") ||
      settings='authorizedkeysfile .ssh/authorized_keys .ssh/authorized_keys2'
    setting authorizedkeysfile | tr ' ' '\n' | while read -r file; do
      case $file in /* | %h*) ;; *) file=%h/$file ;; esac
      file=$(file=$file h=$home u=$name U=$uid awk 'BEGIN {
        for (rest = ENVIRON["file"]; (at = index(rest, "%")) > 0; rest = substr(rest, at + 2)) {
          token = substr(rest, at + 1, 1)
          printf "%s%s", substr(rest, 1, at - 1), (token ~ /[huU]/ ? ENVIRON[token] : token)
        }
        print rest }')
      if [ -f "$file" ] && grep -qs '^[[:space:]]*[^#[:space:]]' "$file"; then printf 'keys:%s\n' "$file"; fi
    done
    [ -z "$shell" ] || [ -z "$(setting trustedusercakeys)" ] || ways="$ways certificate"
    [ -z "$shell" ] || [ -z "$(setting authorizedkeyscommand)" ] || ways="$ways command"
  fi
  # The processes and jobs of a service are its work, not a way in.
  if [ -n "$shell" ] && [ "$uid" -ge 1000 ]; then
    # The user's own systemd outlives a session for some seconds.
    if for pid in $(suil_processes); do cat "/proc/$pid/comm" 2>/dev/null; done | grep -qvxE 'systemd|[(]sd-pam[)]'; then
      ways="$ways processes"
    fi
    for folder in /var/spool/cron/crontabs /var/spool/cron/tabs /var/spool/cron; do
      [ ! -f "$folder/$name" ] || ways="$ways crontab"
    done
  fi
  echo "ways:$ways"
done
