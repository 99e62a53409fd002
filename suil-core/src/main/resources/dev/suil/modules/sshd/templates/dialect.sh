# Prints in what the host's OpenSSH differs from the usual one.
# shellcheck shell=sh
# Before 8.7, ChallengeResponseAuthentication is a setting of its own. Its default turns KbdInteractiveAuthentication on.
case $(sshd -V 2>&1) in *OpenSSH_7.* | *OpenSSH_8.[0-6]*) echo forces-keyboard-interactive ;; esac
# Such a client complains about the option at each call. Until it is installed, the server shows how it is built.
program=ssh
command -v ssh >/dev/null || program=sshd
case $($program -o GSSAPIAuthentication=no -V 2>&1) in *'Unsupported option'*) echo lacks-gssapi ;; esac
