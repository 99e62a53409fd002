# Prints the name and ID for each argument, such as passwd:root or group:0. A slash stands for a space.
# shellcheck shell=sh
# One question shows whether a directory service has any of the other accounts.
LC_ALL=C awk -F : -v q="'" '
  BEGIN { for (i = 3; i < ARGC; i++) { want[ARGV[i]]; ARGV[i] = "" } }
  FNR == 1 { kind = FILENAME; sub(/.*\//, "", kind) }
  { name = kind ":" $1; id = kind ":" $3; gsub(/ /, "/", name) }
  name in want && !(name in found) { found[name] = $1 ":" $3 }
  id in want && !(id in found) { found[id] = $1 ":" $3 }
  END {
    for (key in want) if (!(key in found)) {
      kind_of[key] = kind = substr(key, 1, index(key, ":") - 1)
      name = substr(key, length(kind) + 2)
      gsub("/", " ", name)
      gsub(q, q "\"" q "\"" q, name)
      missing[kind] = missing[kind] " " q name q
    }
    for (kind in missing) {
      ask = "exec getent " kind missing[kind] " 2>/dev/null </dev/null"
      other[kind] = (ask | getline) > 0 ? "ask" : ""
    }
    for (key in want) print key, (key in found ? found[key] : other[kind_of[key]])
  }
' /etc/passwd /etc/group "$@" |
while read -r key entry; do
  if [ "$entry" = ask ]; then
    account=${key#*:}
    case $account in */*) account=$(printf %s "$account" | tr / ' ') ;; esac
    entry=$(getent "${key%%:*}" "$account" 2>/dev/null </dev/null | cut -d : -f 1,3)
  fi
  printf '%s %s\n' "$key" "$entry"
done
echo end
