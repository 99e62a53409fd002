# A host that is still booting, so that only root may log in. The boot ends after sshd has refused two logins.
# shellcheck shell=sh
echo '"System is booting up. Unprivileged users are not permitted to log in yet. Please come back later."' >/run/nologin
cursor=$(journalctl -q -n 1 -o export | sed -n 's/^__CURSOR=//p')
systemd-run -q sh -c "journalctl -f --after-cursor '$cursor' | { grep -m 2 'by PAM account configuration'; rm /run/nologin; }"
