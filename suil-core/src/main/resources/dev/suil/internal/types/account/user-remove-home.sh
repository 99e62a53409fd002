# Removes the home and mail of the user $name. Replaces `userdel -r`, which uses paths: the user's processes may still
# be running and could replace folders.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $entry, $name
home=${entry#*:}
home=${home%/}
[ ! -d /var/mail ] || (suil_enter /var/mail; rm -f -- "./$name")
[ -n "$home" ] && [ -d "$home" ] || exit 0
other=$(awk -F : -v name="$name" -v home="$home/" '$1 != name && index($6 "/", home) == 1 { print $1; exit }' /etc/passwd)
[ -z "$other" ] || suil_fail "the user is removed, but not $home: the home of $other is in it"
suil_enter "${home%/*}/"
home=${home##*/}
[ "$(stat -c %u "./$home")" = "${entry%%:*}" ] ||
  suil_fail "the user is removed, but not $PWD/$home: it belongs to $(stat -c %U "./$home")"
suil_remove "$home"
