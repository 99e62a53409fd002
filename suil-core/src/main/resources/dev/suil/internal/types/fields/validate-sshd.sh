# Validates the new file %s. sshd also reports other problems, such as missing host keys. Only messages that name the
# file count.
# shellcheck shell=sh
sshd=$(command -v sshd) || exit 0
why=$("$sshd" -t -f %s 2>&1) && exit 0
case $why in *%s*) echo "$why" >&2; exit 1;; esac
