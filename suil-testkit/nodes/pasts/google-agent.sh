# After ssh-people: a stand-in for Google's guest agent rewrites its sections of sshd_config at each boot.
# /etc/os-login may have the words `on`, `2fa`, and `plugin` for the newer agent, which writes no final newline.
# With OS Login, fay has a key. deploy counts as a service account, which needs no second factor.
# shellcheck shell=sh
useradd -m fay
install -D -m 644 /root/key.pub /etc/ssh/keys/fay
mkdir /var/google-users.d
: >/etc/os-login
cat >/usr/local/bin/google-agent <<'END'
#!/bin/sh
file=/etc/ssh/sshd_config
start='#### Google OS Login control. Do not edit this section. ####'
end='#### End Google OS Login control section. ####'
has() { grep -qw "$1" /etc/os-login; }
rest=$({ cat $file; ! has plugin || echo; } | sed "/^$start/,/^$end/d"; echo .)
{
  if has on; then
    printf '%s\n' "$start" 'AuthorizedKeysCommand /bin/cat /etc/ssh/keys/%u' 'AuthorizedKeysCommandUser root'
    ! has 2fa || printf '%s\n' 'AuthenticationMethods publickey,keyboard-interactive' 'ChallengeResponseAuthentication yes'
    echo "$end"
  fi
  printf %s "${rest%.}"
  if has on; then
    printf '%s\n' "$start" 'Include /var/google-users.d/*'
    ! has 2fa || printf '%s\n' 'Match User sa_*,deploy' '       AuthenticationMethods publickey'
    echo "$end"
  fi
} >/run/google-agent
if has plugin; then head -c -1 /run/google-agent; else cat /run/google-agent; fi >$file
END
chmod +x /usr/local/bin/google-agent
cat >/etc/systemd/system/google-agent.service <<'END'
[Unit]
Before=ssh.service
[Service]
Type=oneshot
ExecStart=/usr/local/bin/google-agent
[Install]
WantedBy=multi-user.target
END
systemctl enable google-agent
