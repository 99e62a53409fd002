# Prints the host name in /etc/hostname and the one in the kernel.
# shellcheck shell=sh
name=
[ ! -r /etc/hostname ] || name=$(head -c 4096 </etc/hostname)
name=${name%%'
'*}
printf 'file %s\nkernel %s\n' "$name" "$(uname -n)"
