# The questions of the law of combinations, about the things that are named $name. A missing thing answers "none".
# shellcheck disable=SC2154 # the caller sets the name
# shellcheck shell=sh
of() { stat -c "$1" "$2" 2>/dev/null || echo none; }
kind() { of %F "$1" | cut -d ' ' -f 1; }
owner() { of %U "$1"; }
group() { of %G "$1"; }
mode() { of %a "$1"; }
target() { readlink "$1"; }
content() { cat "$1"; }
line() { grep -sxF "$2" "$1" | grep -c ''; }
unit() {
  if [ "$1" != ActiveState ] && [ "$(systemctl show -p LoadState --value "$name")" = not-found ]; then echo none
  else systemctl show -p "$1" --value "$name"; fi
}
exists() { if id "$1" >/dev/null 2>&1; then echo yes; else echo no; fi; }
account() { getent passwd "$name" | cut -d : -f "$1"; }
member() { id -nG "$name" | tr ' ' '\n' | grep -cx "$1"; }
team() { getent group "$name-team" | grep -c ''; }
key() { ssh-keygen -lf "/home/$name/.ssh/authorized_keys" 2>/dev/null | grep -c " $1 "; }
job() { grep -cw -e "$1" "/etc/cron.d/$name"; }

# All that an apply of these items could change.
everything() {
  find "/srv/$name" "/home/$name" "/etc/cron.d/$name" "/etc/systemd/system/$name".* -printf '%p %y %m %u:%g %s %l\n' 2>/dev/null | sort
  grep -w "$name" /etc/passwd /etc/group
  systemctl show -p ActiveState,UnitFileState "$name"
}
