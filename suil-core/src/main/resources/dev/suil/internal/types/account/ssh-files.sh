# `suil_ssh_file ~USER/.ssh/NAME` prints whether others can change the file, and its first $limit bytes.
# shellcheck shell=sh
suil_ssh_file() {
  name=${1##*/} user=${1#?}
  entry=$(awk -F : -v name="${user%%/*}" '$1 == name { print $3 ":" $6; exit }' /etc/passwd)
  folder=${entry#*:}/.ssh
  whose=own content=
  if [ "$folder" = /.ssh ] || ! suil_is "$folder"; then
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
