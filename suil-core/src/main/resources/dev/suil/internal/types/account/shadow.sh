# Prints the password state and expiry fields of each user in the arguments.
# shellcheck shell=sh
LC_ALL=C awk -F : '
  BEGIN { for (i = 2; i < ARGC; i++) { name[i] = ARGV[i]; ARGV[i] = "" } }
  !($1 in line) {
    password = $2 ~ /^!+$/ ? "none" : $2 ~ /^!/ ? "locked" : "open"
    line[$1] = password ":" $4 ":" $5 ":" $6 ":" $7 ":" $8
  }
  END { for (i = 2; i < ARGC; i++) print (name[i] in line ? line[name[i]] : "absent") }
' /etc/shadow "$@" || exit 1
