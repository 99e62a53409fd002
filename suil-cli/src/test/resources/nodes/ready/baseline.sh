#!/bin/sh
# Checks a host against the dev-sec baselines for Linux, SSH and, if it is installed, nginx. It prints a line for each
# rule: "rule: OK", or "rule: what is wrong". The status is 1 if anything is wrong. Run it as root.
#
# These rules do not apply in a container, because it shares the kernel of its host, which decides:
#   - memory: no execution of data (NX), random addresses (kernel.randomize_va_space)
#   - core dumps: the path of the file (kernel.core_pattern), programs with setuid (fs.suid_dumpable)
#   - protected links, fifos and files in folders for all users (fs.protected_*)
#   - the magic SysRq key (kernel.sysrq)
#   - enough random numbers (entropy)
#   - processors without known vulnerabilities
#   - the audit log, and the settings of auditd
#   - options of mounts: noexec, nosuid and nodev for /dev, /dev/shm, /run, /tmp and others; hidepid for /proc
# These rules do not apply to Debian 12 and 13:
#   - syslog: the journal has replaced it. The rule here is that the journal survives a restart
#   - SSH: protocol 2, UsePrivilegeSeparation, UseLogin, RhostsRSAAuthentication. OpenSSH has removed the alternatives
#   - SSH: KerberosOrLocalPasswd, KerberosTicketCleanup, GSSAPICleanupCredentials. They only matter with Kerberos
#   - SSH: X11UseLocalhost. It only matters with X11Forwarding
# These rules depend on the sites of a web server:
#   - nginx: HTTP methods, and flags of cookies. The application sets them
#   - nginx: requests of at most 1 kB, and 5 connections for each visitor. Browsers need more
wrong=0

# Runs a check. Any output describes a violation.
rule() {
  name=$1
  shift
  found=$("$@" 2>&1 | tr '\n' ' ')
  echo "$name: ${found:-OK}"
  [ -z "$found" ] || wrong=1
}
is() { [ "$2" = "$3" ] || echo "$1 is '$2', not '$3'"; }
# All files that a command lists are wrong.
none() { "$@" 2>/dev/null | sed 's/$/ must not exist/'; }
# Files that do not belong to root, or have one of the given bits
closed() {
  bits=$1
  shift
  find -L "$@" -maxdepth 0 \( -perm "/$bits" -o ! -user root \) -printf '%p belongs to %u and has mode %m\n' 2>/dev/null
}

# ---------------------------------------------------------------- Linux
homes() { getent passwd | awk -F: '$3 == 0 || $3 >= 1000 { print $6 }' | sort -u; }
trusted() { for home in $(homes); do none ls "$home/$1"; done; }
rule 'no hosts whose users can log in without a password' none ls /etc/hosts.equiv
rule 'no users who trust other hosts' trusted .rhosts
rule 'no users with passwords in .netrc' trusted .netrc
rule 'only root can change the users' closed 133 /etc/passwd /etc/group
rule 'only root can read the passwords' closed 137 /etc/shadow /etc/gshadow
rule 'no passwords in /etc/passwd' awk -F: '$2 != "x" { print $1 " has one" }' /etc/passwd
rule 'no users without a password' awk -F: '$2 == "" { print $1 " has none" }' /etc/shadow
rule 'no two users with the same number' sh -c 'cut -d: -f3 /etc/passwd | sort | uniq -d'
rule 'no two groups with the same number' sh -c 'cut -d: -f3 /etc/group | sort | uniq -d'
path() {
  found=$(bash -lc 'echo "$PATH"')
  case ":$found:" in *:.:* | *::*) echo "$found contains the current folder" ;; esac
  IFS=:
  closed 022 $found
}
rule 'only root can change the programs that root finds' path

login() { is it "$(awk -v name="$1" '$1 == name { value = $2 } END { print value }' /etc/login.defs)" "$2"; }
while read -r setting value; do
  rule "login.defs: $setting" login "$setting" "$value"
done <<'END'
UMASK 027
PASS_MAX_DAYS 60
PASS_MIN_DAYS 7
PASS_WARN_AGE 7
LOGIN_RETRIES 5
LOGIN_TIMEOUT 60
UID_MIN 1000
GID_MIN 1000
END
encrypted() {
  grep -qE '^ENCRYPT_METHOD[[:space:]]+(SHA512|YESCRYPT)' /etc/login.defs || echo 'login.defs names an old algorithm'
  grep -q 'pam_unix.so.* yescrypt' /etc/pam.d/common-password || echo 'PAM uses another algorithm'
}
rule 'new passwords have a strong hash' encrypted
quality() { grep -q 'pam_\(pwquality\|passwdqc\).so' /etc/pam.d/common-password || echo 'PAM accepts any password'; }
rule 'weak passwords are refused' quality
lockout() { grep -q 'pam_faillock.so authfail' /etc/pam.d/common-auth || echo 'PAM does not count wrong passwords'; }
rule 'wrong passwords lock the account' lockout
cores() { is 'the limit of a login' "$(su -s /bin/sh -c 'ulimit -Hc' nobody)" 0; }
rule 'no core dumps' cores

risky='rcp rlogin rsh ssh-keysign netreport usernetctl userisdnctl pppd lockfile mail-lock mail-unlock mail-touchlock
dotlockfile arping uuidd mtr camel-lock-helper-1.2 pt_chown dmcrypt-get-device cons.saver'
setuid() { find /usr -xdev -type f -perm /6000 | grep -E "/($(echo $risky | tr ' ' '|'))\$"; }
rule 'no risky programs that run as their owner' setuid
rule 'only root can write to the log folder' closed 002 /var/log
rule 'only root can read cron jobs' closed 077 /etc/crontab /etc/cron.d /etc/cron.hourly /etc/cron.daily /etc/cron.weekly /etc/cron.monthly
journal() { [ -n "$(find /var/log/journal -name '*.journal' 2>/dev/null)" ] || echo 'the journal is only in memory'; }
rule 'the log survives a restart' journal
module() { grep -qrsE "^install $1 /bin/(true|false)" /etc/modprobe.d || echo 'the kernel can load it'; }
for name in cramfs freevxfs hfs hfsplus jffs2 squashfs udf vfat; do
  [ "$name" = vfat ] && [ -e /sys/firmware/efi ] || rule "no file system $name" module "$name"
done
installed() { dpkg-query -Wf '${Package} ${db:Status-Status}\n' "$@" 2>/dev/null | grep ' installed$'; }
rule 'no inetd' installed xinetd openbsd-inetd inetutils-inetd
rule 'no telnet server' installed telnetd inetutils-telnetd
rule 'no rsh server' installed rsh-server rsh-redone-server
rule 'no NIS' installed nis ypserv
rule 'no TFTP server' installed tftpd tftpd-hpa atftpd
rule 'no prelink' installed prelink

# Without IPv6 its settings do not exist.
kernel() { [ ! -e "/proc/sys/$(echo "$1" | tr . /)" ] || is it "$(sysctl -n "$1")" "$2"; }
while read -r setting value; do
  rule "kernel: $setting" kernel "$setting" "$value"
done <<'END'
net.ipv4.ip_forward 0
net.ipv4.conf.all.rp_filter 1
net.ipv4.conf.default.rp_filter 1
net.ipv4.icmp_ignore_bogus_error_responses 1
net.ipv4.icmp_echo_ignore_broadcasts 1
net.ipv4.icmp_ratelimit 100
net.ipv4.icmp_ratemask 88089
net.ipv4.tcp_timestamps 0
net.ipv4.conf.all.arp_ignore 1
net.ipv4.conf.all.arp_announce 2
net.ipv4.tcp_rfc1337 1
net.ipv4.tcp_syncookies 1
net.ipv4.conf.all.shared_media 1
net.ipv4.conf.default.shared_media 1
net.ipv4.conf.all.accept_source_route 0
net.ipv4.conf.default.accept_source_route 0
net.ipv4.conf.all.accept_redirects 0
net.ipv4.conf.default.accept_redirects 0
net.ipv4.conf.all.secure_redirects 0
net.ipv4.conf.default.secure_redirects 0
net.ipv4.conf.all.send_redirects 0
net.ipv4.conf.default.send_redirects 0
net.ipv4.conf.all.log_martians 1
net.ipv6.conf.all.forwarding 0
net.ipv6.conf.all.accept_redirects 0
net.ipv6.conf.default.accept_redirects 0
net.ipv6.conf.all.accept_ra 0
net.ipv6.conf.default.accept_ra 0
net.ipv6.conf.default.accept_ra_rtr_pref 0
net.ipv6.conf.default.accept_ra_pinfo 0
net.ipv6.conf.default.accept_ra_defrtr 0
net.ipv6.conf.default.autoconf 0
net.ipv6.conf.default.router_solicitations 0
net.ipv6.conf.default.dad_transmits 0
net.ipv6.conf.default.max_addresses 1
END

# ---------------------------------------------------------------- SSH
server=$(sshd -T)
client=$(ssh -G host.example.com 2>/dev/null)
value() { echo "$1" | sed -n "s/^$2 //p"; }
sshd_is() { is it "$(value "$server" "$1")" "$2"; }
ssh_is() { is it "$(value "$client" "$1")" "$2"; }
# The algorithms that are not in a list of strong ones
weak() { value "$1" "$2" | tr , '\n' | grep -vxE "$3"; }
rule 'sshd: only root can read the settings' closed 077 /etc/ssh/sshd_config
rule 'sshd: only root can read the keys of the host' closed 077 /etc/ssh/ssh_host_*_key
rule 'ssh: only root can change the settings' closed 022 /etc/ssh /etc/ssh/ssh_config /etc/ssh/ssh_config.d/*
ciphers='chacha20-poly1305@openssh.com|aes(128|256)-gcm@openssh.com|aes(128|192|256)-ctr'
macs='(hmac-sha2-(256|512)|umac-128)(-etm)?(@openssh.com)?'
exchanges='(mlkem768|sntrup761)x25519-sha(256|512)(@openssh.com)?|curve25519-sha256(@libssh.org)?|ext-info-c|kex-strict-.*'
for side in server client; do
  eval "settings=\$$side"
  rule "ssh: ciphers of the $side" weak "$settings" ciphers "$ciphers"
  rule "ssh: MACs of the $side" weak "$settings" macs "$macs"
  rule "ssh: key exchange of the $side" weak "$settings" kexalgorithms "$exchanges"
done
moduli() { awk '!/^#/ && $5 < 2047' /etc/ssh/moduli | head -n 1; }
rule 'sshd: no small Diffie-Hellman groups' moduli
root_login() { sshd_is permitrootlogin no | grep -v "'\(without\|prohibit\)-password'"; }
rule 'sshd: root cannot log in with a password' root_login
while read -r setting value; do
  rule "sshd: $setting" sshd_is "$setting" "$value"
done <<'END'
addressfamily any
strictmodes yes
syslogfacility AUTH
loglevel VERBOSE
logingracetime 30
maxauthtries 2
maxsessions 10
maxstartups 10:30:60
pubkeyauthentication yes
passwordauthentication no
permitemptypasswords no
kbdinteractiveauthentication no
hostbasedauthentication no
ignorerhosts yes
ignoreuserknownhosts yes
kerberosauthentication no
gssapiauthentication no
usepam yes
tcpkeepalive no
clientaliveinterval 300
clientalivecountmax 3
permittunnel no
allowtcpforwarding no
allowagentforwarding no
gatewayports no
x11forwarding no
permituserenvironment no
compression no
printmotd no
banner none
END
greeting() {
  port=$(value "$server" port | head -n 1)
  timeout 5 bash -c "exec 3<>/dev/tcp/localhost/$port; head -n 1 <&3" | grep -i debian
}
rule 'sshd: no version of Debian in the greeting' greeting
while read -r setting value; do
  rule "ssh: $setting" ssh_is "$setting" "$value"
done <<'END'
batchmode no
checkhostip yes
stricthostkeychecking ask
forwardagent no
forwardx11 no
hostbasedauthentication no
passwordauthentication no
gssapiauthentication no
gssapidelegatecredentials no
tunnel false
permitlocalcommand no
END

# ---------------------------------------------------------------- nginx
if [ -x /usr/sbin/nginx ]; then
  nginx=$(nginx -T 2>/dev/null)
  nginx_has() { echo "$nginx" | grep -qE "^ *$1;" || echo "the settings do not have it"; }
  workers() { ps -C nginx -o user=,args= | awk '/worker process/ && $1 == "root"'; }
  masters() { is 'the number of servers' "$(ps -C nginx -o args= | grep -c 'master process')" 1; }
  default() { none ls /etc/nginx/conf.d/default.conf /etc/nginx/sites-enabled/default; }
  # An invalid request gets an answer, whatever the sites are.
  version() { bash -c 'exec 3<>/dev/tcp/localhost/80; printf "x\r\n\r\n" >&3; timeout 5 cat <&3' | grep -i 'nginx/'; }
  rule 'nginx: answers do not come from root' workers
  rule 'nginx: one server' masters
  rule 'nginx: only root can read the settings' closed 007 /etc/nginx/nginx.conf
  rule 'nginx: no default site' default
  rule 'nginx: no version in answers' version
  while read -r setting; do
    rule "nginx: $setting" nginx_has "$setting"
  done <<'END'
server_tokens off
client_header_buffer_size 1k
client_body_timeout 10
client_header_timeout 10
send_timeout 10
keepalive_timeout 5 5
limit_conn_zone \$binary_remote_addr zone=default:10m
add_header X-Frame-Options "?SAMEORIGIN"?
add_header X-Content-Type-Options "?nosniff"?
add_header X-XSS-Protection "1; mode=block"
add_header Content-Security-Policy "script-src 'self'; object-src 'self'"
ssl_protocols TLSv1\.2( TLSv1\.3)?
ssl_prefer_server_ciphers on
ssl_session_tickets off
ssl_dhparam /etc/nginx/.*
END
  ciphers() { echo "$nginx" | sed -n 's/^ *ssl_ciphers //p' | tr -d "'\";" | tr : '\n' | grep -vE '^ECDHE-.*(GCM|CHACHA20|SHA256|SHA384)'; }
  rule 'nginx: strong ciphers' ciphers
fi
exit $wrong
