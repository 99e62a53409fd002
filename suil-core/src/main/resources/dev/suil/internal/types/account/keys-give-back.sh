# Makes $user the owner of the .ssh folder in $home, and of the file $name in it.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $home, $user, $name
suil_enter "$home/.ssh"
chown -h -- "$user" .
[ ! -e "$name" ] || chown -h -- "$user" "$name"
