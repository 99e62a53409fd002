# Prints the host name in /etc/hostname and the one in the kernel.
# shellcheck shell=sh
name=
[ ! -r /etc/hostname ] || IFS= read -r name </etc/hostname || :
printf 'file %s\nkernel %s\n' "$name" "$(uname -n)"
