# Prints the users who lose their rule in this module's file, and have one in another file. $staying lists those whose rights the data states.
# shellcheck disable=SC2154
# shellcheck shell=sh
[ -r /etc/sudoers.d/accounts ] || exit 0
set -- /etc/sudoers.d/accounts
for file in /etc/sudoers /etc/sudoers.d/*; do
  # sudo skips these names.
  case ${file##*/} in accounts | *.* | *~) ;; *) [ ! -f "$file" ] || set -- "$@" "$file" ;; esac
done
export staying
awk '
  FILENAME == ARGV[1] { if (/^[^#]/ && !index(" " ENVIRON["staying"] " ", " " $1 " ")) loses[$1]; next }
  $1 in loses && !seen[$1, FILENAME]++ { print $1 " (" FILENAME ")" }' "$@"
