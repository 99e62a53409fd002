# For each argument ~USER/.ssh/NAME, prints whether others can change the file, and its first $limit bytes.
# shellcheck shell=sh
# Prints a line with the user's ID or "link", the lines of stat, and the content. Only the lines of stat have spaces.
suil_ssh_file() {
  folder=${entry#*:}/.ssh
  # shellcheck disable=SC3013 # dash and BusyBox have -ef
  if [ "$folder" = /.ssh ] || ! suil_is "$folder"; then
    echo :
  elif [ "$name" = authorized_keys2 ] && { [ ! -e "$folder/$name" ] || [ "$folder/$name" -ef "$folder/authorized_keys" ]; }; then
    echo :
  elif [ -L "$folder" ] || [ -L "$folder/$name" ]; then
    echo :link
  else
    echo ":${entry%%:*}"
    stat -c '%A %u' "$folder" "$folder/$name" 2>/dev/null || :
    # shellcheck disable=SC2154 # set earlier: $limit
    [ ! -f "$folder/$name" ] || (suil_enter "$folder"; suil_open "$name"; head -c "$limit" <&9) 2>/dev/null | base64
  fi
}
# One question shows whether a directory service has any of the other users.
awk -F : -v q="'" '
  BEGIN { for (i = 2; i < ARGC; i++) { split(substr(ARGV[i], 2), part, "/"); user[i] = part[1]; file[i] = part[3]; ARGV[i] = "" } }
  !($1 in entry) { entry[$1] = $3 ":" $6 }
  END {
    for (i = 2; i < ARGC; i++) if (!(user[i] in entry)) { name = user[i]; gsub(q, q "\"" q "\"" q, name); missing = missing " " q name q }
    ask = "exec getent passwd" missing " 2>/dev/null </dev/null"
    other = missing != "" && (ask | getline) > 0 ? "" : ":"
    for (i = 2; i < ARGC; i++) print user[i], file[i], (user[i] in entry ? entry[user[i]] : other)
  }
' /etc/passwd "$@" | while read -r user name entry; do
  [ -n "$entry" ] || entry=$(getent passwd "$user" 2>/dev/null </dev/null | cut -d : -f 3,6)
  suil_ssh_file </dev/null
done | awk '
  /^:/ { if (whose) print whose, content; uid = substr($0, 2); whose = uid == "link" ? uid : "own"; content = ""; next }
  NF < 2 { content = content $0; next }
  $2 != uid || substr($1, 6, 1) == "w" || substr($1, 9, 1) == "w" { whose = "open" }
  END { if (whose) print whose, content }'
