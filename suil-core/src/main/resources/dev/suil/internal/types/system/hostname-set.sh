# Sets the kernel's host name to $name.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name
if command -v hostname >/dev/null 2>&1; then hostname "$name"
else printf '%s\n' "$name" > /proc/sys/kernel/hostname
fi
