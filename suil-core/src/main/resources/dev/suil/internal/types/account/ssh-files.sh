# For each argument ~USER/.ssh/NAME, prints whether others can change the file, and its first $limit bytes.
# shellcheck shell=sh
suil_ssh_file() {
  folder=${entry#*:}/.ssh
  whose=own content=
  # shellcheck disable=SC3013 # dash and BusyBox have -ef
  if [ "$folder" = /.ssh ] || ! suil_is "$folder"; then
    :
  elif [ "$name" = authorized_keys2 ] && { [ ! -e "$folder/$name" ] || [ "$folder/$name" -ef "$folder/authorized_keys" ]; }; then
    :
  elif [ -L "$folder" ] || [ -L "$folder/$name" ]; then
    # shellcheck disable=SC2209 # a word, not a command
    whose=link
  else
    # shellcheck disable=SC2012 # the names are not read
    whose=$(ls -ldn "$folder" "$folder/$name" 2>/dev/null | awk -v uid="${entry%%:*}" '
      $3 != uid || substr($1, 6, 1) == "w" || substr($1, 9, 1) == "w" { open = 1 }
      END { print open ? "open" : "own" }')
    # shellcheck disable=SC2154 # set earlier: $limit
    [ ! -f "$folder/$name" ] ||
      content=$( (suil_enter "$folder"; suil_open "$name"; head -c "$limit" <&9) 2>/dev/null | base64 | tr -d '\n')
  fi
  echo "$whose $content"
}
awk -F : '
  BEGIN { for (i = 2; i < ARGC; i++) { key[i] = ARGV[i]; ARGV[i] = "" } }
  !($1 in entry) { entry[$1] = $3 ":" $6 }
  END { for (i = 2; i < ARGC; i++) { split(substr(key[i], 2), part, "/"); print part[1], part[3], entry[part[1]] } }
' /etc/passwd "$@" | while read -r user name entry; do
  [ -n "$entry" ] || entry=$(getent passwd "$user" 2>/dev/null </dev/null | cut -d : -f 3,6)
  suil_ssh_file </dev/null
done
