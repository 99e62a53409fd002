# Finds the rules for passwords that the host had in a file, and that the data does not speak of.
# shellcheck shell=sh
# The module writes its PAM profile after both files, and that test needs no process.
is_taken_over() { [ -e /usr/share/pam-configs/faillock-count ] || suil_wrote "$1"; }

# Arguments: the file, and the declared names. It may replace the shell that calls it.
kept() {
  [ -e "$1" ] || return 0
  whole=1
  ! is_taken_over "$1" || whole=0
  exec awk -F '[ \t=]' -v declared=" $2 " -v whole=$whole '
    # The kept lines stand between the first comment and an empty line.
    /^$/ { if (lines != "") print substr(lines, 2); lines = ""; ended = kept }
    /^#/ && !ended { kept = 1 }
    { gsub(/^[ \t]+|[ \t\r]*(#.*)?$/, "") }
    NF && !index(declared, " " $1 " ") { if (whole) print; else if (kept && !ended) lines = lines "\n" $0 }' "$1"
}

# Arguments: the file, and the declared NAME=VALUE
report() {
  [ -e "$1" ] && ! is_taken_over "$1" || return 0
  kept "$1" '' | awk -F '[ \t]*=[ \t]*' -v file="${1##*/}" -v declared=" $2 " '
    !index(declared, " " $1 "=" $2 " ") { print file (index(declared, " " $1 "=") ? " loses " : " keeps ") $0 }'
}
