# Prints the folders in /home, except those whose owner has the ID of a user with another name.
# For each that only root can enter, as this module leaves the home of a removed user, it also prints NAME/locked.
# shellcheck shell=sh
cd /home || exit 0
exec awk -F : '
  !NF { next }
  FILENAME == "/etc/passwd" { users[$3]++; name[$3] = $1; next }
  $1 == 0 || !($1 in users) || users[$1] == 1 && name[$1] == $2 { print $2 }
  $1 == 0 && $3 == 700 { print $2 "/locked" }' /etc/passwd - <<END
$(stat -c %u:%n:%a -- * 2>/dev/null)
END
