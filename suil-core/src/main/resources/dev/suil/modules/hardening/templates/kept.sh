# Finds the rules for passwords that the host had in a file, and that the data does not speak of.
# shellcheck shell=sh
is_taken_over() {
  grep -qs '^# Kept from' "$1" || [ -e /usr/share/pam-configs/faillock-count ] ||
    { grep -qsxF "$1" /var/lib/suil/originals.list && [ -e /etc/modprobe.d/hardening.conf ]; }
}

# Arguments: the file, and the declared names
kept() {
  [ -e "$1" ] || return 0
  if is_taken_over "$1"; then sed -n '/^# Kept from/,/^$/p' "$1"; else cat "$1"; fi |
    awk -F '[ \t=]' -v declared=" $2 " '{ gsub(/^[ \t]+|[ \t\r]*(#.*)?$/, "") } NF && !index(declared, " " $1 " ")'
}

# Arguments: the file, and the declared NAME=VALUE
report() {
  [ -e "$1" ] && ! is_taken_over "$1" || return 0
  kept "$1" '' | awk -F '[ \t]*=[ \t]*' -v file="${1##*/}" -v declared=" $2 " '
    !index(declared, " " $1 "=" $2 " ") { print file (index(declared, " " $1 "=") ? " loses " : " keeps ") $0 }'
}
