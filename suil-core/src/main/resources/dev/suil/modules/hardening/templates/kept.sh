# Finds the rules for passwords that the host had in a file, and that the data does not speak of.
# shellcheck shell=sh
is_taken_over() {
  [ -e /usr/share/pam-configs/faillock-count ] || grep -qs '^# Kept from' "$1" ||
    { grep -qsxF "$1" /var/lib/suil/originals.list && [ -e /etc/modprobe.d/hardening.conf ]; }
}

# Arguments: the file, and the declared names
kept() {
  [ -e "$1" ] || return 0
  whole=1
  ! is_taken_over "$1" || whole=0
  awk -F '[ \t=]' -v declared=" $2 " -v whole=$whole '
    /^(# Kept from|$)/ { kept = NF }
    { gsub(/^[ \t]+|[ \t\r]*(#.*)?$/, "") }
    (whole || kept) && NF && !index(declared, " " $1 " ")' "$1"
}

# Arguments: the file, and the declared NAME=VALUE
report() {
  [ -e "$1" ] && ! is_taken_over "$1" || return 0
  kept "$1" '' | awk -F '[ \t]*=[ \t]*' -v file="${1##*/}" -v declared=" $2 " '
    !index(declared, " " $1 "=" $2 " ") { print file (index(declared, " " $1 "=") ? " loses " : " keeps ") $0 }'
}
