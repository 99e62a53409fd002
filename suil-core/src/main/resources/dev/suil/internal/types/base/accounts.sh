# Prints the name and ID for each argument, such as passwd:root or group:0. A slash stands for a space.
# shellcheck shell=sh
LC_ALL=C awk -F : '
  BEGIN { for (i = 3; i < ARGC; i++) { want[ARGV[i]]; ARGV[i] = "" } }
  FNR == 1 { kind = FILENAME; sub(/.*\//, "", kind) }
  { name = kind ":" $1; id = kind ":" $3; gsub(/ /, "/", name) }
  name in want && !(name in found) { found[name] = $1 ":" $3 }
  id in want && !(id in found) { found[id] = $1 ":" $3 }
  END { for (key in want) print key, (key in found ? found[key] : "") }
' /etc/passwd /etc/group "$@" |
while read -r key entry; do
  account=${key#*:}
  case $account in */*) account=$(printf %s "$account" | tr / ' ') ;; esac
  [ -n "$entry" ] || entry=$(getent "${key%%:*}" "$account" 2>/dev/null </dev/null | cut -d : -f 1,3)
  printf '%s %s\n' "$key" "$entry"
done
echo end
