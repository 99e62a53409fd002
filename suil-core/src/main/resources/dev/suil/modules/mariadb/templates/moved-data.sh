# Prints the steps of a move if the server would start in another folder: $new, or else the one that it has without $file.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
command -v my_print_defaults >/dev/null || exit 0
folders() { HOME=/nonexistent my_print_defaults "$@" 2>/dev/null | sed -n 's/^--datadir=//p'; }
all=$(echo /var/lib/mysql; folders --mysqld)
old=$(printf '%s\n' "$all" | tail -n 1)
if [ -z "$new" ]; then
  [ "$(folders --defaults-file="$file" mysqld)" = "$old" ] || exit 0
  new=$(printf '%s\n' "$all" | tail -n 2 | head -n 1)
fi
if [ -d "$old/mysql" ] && suil_leaves_data mariadb "$old" "$new"; then
  printf '%s\n' "they are in $old; to move them, stop mariadb, make a new copy with cp -aT $old $new, and apply again"
fi
