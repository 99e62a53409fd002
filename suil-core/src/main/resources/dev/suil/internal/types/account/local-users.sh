# Prints each line of /etc/passwd, and whether the password of that user is usable.
# shellcheck shell=sh
LC_ALL=C awk -F : '
  BEGIN {
    while ((getline line <"/etc/shadow") > 0) {
      split(line, part, ":")
      if (part[2] !~ /^[!*]/) valid[part[1]]
    }
  }
  NF == 7 && $3 ~ /^[0-9]+$/ && $4 ~ /^[0-9]+$/ { print $0 ":" ($1 in valid) }' /etc/passwd || exit 1
echo end
