# A stand-in for Rocky Linux's cloud image: Debian 12 becomes 9, and Debian 13 becomes 10. The programs stay Debian's.
# Each comment names the package or the image's recipe that a fact comes from. There is no SELinux.
# shellcheck shell=sh disable=SC2016 # $OPTIONS and the like are for systemd and nginx
release=9.6 more=
! grep -q trixie /etc/os-release || release=10.0 more=authselect
# shellcheck disable=SC2086 # a list of packages
apt-get -q -y --no-install-recommends install chrony createrepo-c dnf gawk libpam-pwquality logrotate media-types nftables nginx rpm $more
systemctl disable --now ssh chrony nginx
units=/usr/lib/systemd/system trees=/root/packages

put() { # PATH LINE...
  mkdir -p "${1%/*}"
  (path=$1 && shift && printf '%s\n' "$@" >"$path")
}

# Makes a package of the files in $trees/NAME, and puts it into the repository.
package() { # NAME SPEC_LINE...
  name=$1 && shift
  mkdir -p "$trees/$name"
  {
    printf '%s\n' "Name: $name" 'Version: 1' 'Release: 1' 'Summary: -' 'License: none' 'AutoReqProv: no' "$@"
    printf '%s\n' %description %install "cp -a $trees/$name/. %{buildroot}" %files
    find "$trees/$name" -mindepth 1 \( ! -type d -o -empty \) -printf '/%P\n' | sed 's,^/etc/,%config(noreplace) &,'
  } >"$trees/$name.spec"
  rpmbuild -bb --quiet -D '_rpmdir /srv/rocky' -D '__os_install_post %{nil}' -D '_build_id_links none' \
    -D 'debug_package %{nil}' "$trees/$name.spec"
}

# rocky-release
rm /etc/os-release
put /etc/os-release 'NAME="Rocky Linux"' 'ID="rocky"' 'ID_LIKE="rhel centos fedora"' "VERSION_ID=\"$release\""
put /etc/rpm/macros '%_dbpath /var/lib/rpm'
put /etc/yum.repos.d/rocky.repo '[baseos]' name=baseos baseurl=file:///srv/rocky gpgcheck=0

# The image has an empty machine-id, and systemd's presets enable reboot.target, which makes this link.
ln -sf $units/reboot.target /etc/systemd/system/ctrl-alt-del.target

# bash, setup, shadow-utils and pam
ln -sf bash /bin/sh
chown root:root /etc/shadow /etc/gshadow /usr/sbin/unix_chkpwd
chmod 0 /etc/shadow /etc/gshadow
chmod 4755 /usr/sbin/unix_chkpwd
groupmod -n wheel sudo
groupdel shadow
userdel www-data
put /etc/login.defs 'MAIL_DIR /var/spool/mail' 'UMASK 022' 'HOME_MODE 0700' 'PASS_MAX_DAYS 99999' 'PASS_MIN_DAYS 0' \
  'PASS_WARN_AGE 7' 'UID_MIN 1000' 'UID_MAX 60000' 'SYS_UID_MIN 201' 'SYS_UID_MAX 999' 'GID_MIN 1000' 'GID_MAX 60000' \
  'SYS_GID_MIN 201' 'SYS_GID_MAX 999' 'ENCRYPT_METHOD SHA512' 'USERGROUPS_ENAB yes' 'CREATE_HOME yes'
if [ -n "$more" ]; then
  # In 10, the package authselect selects this profile. In 9, it may have none.
  mkdir -p /etc/authselect
  authselect select local --force --nobackup
else
  put /etc/pam.d/password-auth 'auth sufficient pam_unix.so' 'auth required pam_deny.so' 'account required pam_unix.so' \
    'password required pam_unix.so sha512' 'session required pam_limits.so' 'session required pam_unix.so'
fi
put /etc/pam.d/sshd 'auth substack password-auth' 'account required pam_nologin.so' 'account include password-auth' \
  'password include password-auth' 'session include password-auth'

# sudo. Its search path lacks /usr/local.
put /etc/sudoers 'Defaults !visiblepw, always_set_home, match_group_by_gid, env_reset' \
  'Defaults secure_path = /sbin:/bin:/usr/sbin:/usr/bin' 'root ALL=(ALL) ALL' '%wheel ALL=(ALL) ALL' '#includedir /etc/sudoers.d'

# openssh-server and crypto-policies
rm $units/ssh.service $units/ssh.socket $units/chrony.service /etc/init.d/* /etc/default/ssh /etc/default/chrony
put $units/sshd.service '[Service]' Type=notify EnvironmentFile=-/etc/sysconfig/sshd 'ExecStart=/usr/sbin/sshd -D $OPTIONS' \
  'ExecReload=/bin/kill -HUP $MAINPID' KillMode=process Restart=on-failure RestartSec=42s \
  RuntimeDirectory=sshd RuntimeDirectoryPreserve=yes '[Install]' WantedBy=multi-user.target
put $units/sshd.socket '[Unit]' Conflicts=sshd.service '[Socket]' ListenStream=22 Accept=yes '[Install]' WantedBy=sockets.target
put /etc/sysconfig/sshd '# Options of the service'
put /etc/ssh/sshd_config 'Include /etc/ssh/sshd_config.d/*.conf' 'AuthorizedKeysFile .ssh/authorized_keys' \
  'Subsystem sftp /usr/libexec/openssh/sftp-server'
mkdir -p /usr/libexec/openssh && ln -s /usr/lib/openssh/sftp-server /usr/libexec/openssh
policy=/etc/crypto-policies/back-ends/opensshserver.config drop_ins=/etc/ssh/sshd_config.d
put $policy 'MACs hmac-sha2-512-etm@openssh.com,hmac-sha2-256'
put $drop_ins/50-redhat.conf 'SyslogFacility AUTHPRIV' 'ChallengeResponseAuthentication no' 'GSSAPIAuthentication yes' \
  'GSSAPICleanupCredentials no' 'UsePAM yes' 'X11Forwarding yes' 'PrintMotd no'
if [ -n "$more" ]; then
  put $drop_ins/40-redhat-crypto-policies.conf "Include $policy"
else
  sed -i "1i Include $policy" $drop_ins/50-redhat.conf
fi
put /etc/ssh/ssh_config 'Include /etc/ssh/ssh_config.d/*.conf'
put /etc/ssh/ssh_config.d/50-redhat.conf 'Match final all' 'GSSAPIAuthentication yes' 'ForwardX11Trusted yes'
# cloud-init
put $drop_ins/50-cloud-init.conf 'PasswordAuthentication no'
chmod -R go= /etc/ssh/sshd_config $drop_ins

# chrony, which the image runs. With -x it leaves the clock of this machine alone.
rm -r /etc/chrony /usr/share/chrony
put $trees/chrony/etc/chrony.conf 'pool 2.rocky.pool.ntp.org iburst' 'sourcedir /run/chrony-dhcp' \
  'driftfile /var/lib/chrony/drift' 'makestep 1.0 3' rtcsync 'keyfile /etc/chrony.keys' 'ntsdumpdir /var/lib/chrony' \
  'logdir /var/log/chrony'
put $trees/chrony/etc/chrony.keys '# No keys'
put $trees/chrony$units/chronyd.service '[Service]' 'ExecStart=/usr/sbin/chronyd -n -x -f /etc/chrony.conf' \
  '[Install]' WantedBy=multi-user.target

# nftables, which left the image together with firewalld
mkdir -p $trees/nftables/usr/sbin $trees/nginx/usr/sbin
cp /usr/sbin/nft $trees/nftables/usr/sbin
put $trees/nftables/etc/sysconfig/nftables.conf '# No rules'
put $trees/nftables$units/nftables.service '[Unit]' Wants=network-pre.target Before=network-pre.target '[Service]' Type=oneshot \
  RemainAfterExit=yes 'ExecStart=/sbin/nft -f /etc/sysconfig/nftables.conf' 'ExecStop=/sbin/nft flush ruleset' \
  "ExecReload=/sbin/nft 'flush ruleset; include \"/etc/sysconfig/nftables.conf\";'" '[Install]' WantedBy=multi-user.target

# nginx. No preset enables it, and it has its first site in nginx.conf. The types are the long list of the package mailcap.
cp /usr/sbin/nginx $trees/nginx/usr/sbin
(cd $trees/nginx && mkdir -p etc/nginx/conf.d etc/nginx/default.d usr/share/nginx/modules usr/share/nginx/html var/lib/nginx var/log/nginx)
awk 'BEGIN { print "types {" } /^[a-z]/ { for (i = 2; i <= NF; i++) if (!seen[tolower($i)]++) print $1, $i ";" } END { print "}" }' \
  /etc/mime.types | awk 'NR <= 1000 || /^}/' >$trees/nginx/etc/nginx/mime.types
put $trees/nginx/etc/nginx/nginx.conf 'user nginx;' 'pid /run/nginx.pid;' 'error_log /var/log/nginx/error.log notice;' \
  'include /usr/share/nginx/modules/*.conf;' 'events { worker_connections 1024; }' 'http {' 'log_format main $request;' \
  'keepalive_timeout 65;' 'types_hash_max_size 4096;' 'include /etc/nginx/mime.types;' 'include /etc/nginx/conf.d/*.conf;' \
  'server { listen 80; listen [::]:80; server_name _; root /usr/share/nginx/html; error_page 404 /404.html; }' '}'
put $trees/nginx$units/nginx.service '[Unit]' After=network-online.target '[Service]' Type=forking PIDFile=/run/nginx.pid \
  'ExecStartPre=/usr/bin/rm -f /run/nginx.pid' 'ExecStartPre=/usr/sbin/nginx -t' ExecStart=/usr/sbin/nginx \
  'ExecReload=/usr/sbin/nginx -s reload' KillSignal=SIGQUIT TimeoutStopSec=5 KillMode=mixed PrivateTmp=true \
  '[Install]' WantedBy=multi-user.target
useradd -r -d /var/lib/nginx -s /sbin/nologin nginx
rm -r /usr/sbin/nft /etc/nftables.conf $units/nftables.service /usr/sbin/nginx $units/nginx.service /etc/nginx /var/lib/nginx \
  /var/log/nginx /etc/logrotate.d/nginx

# The other packages that the image has
package system 'Provides: sudo openssh-server openssh-clients logrotate libpwquality audit openssl curl'
for name in chrony nftables nginx; do package $name; done
createrepo_c -q /srv/rocky
rpm -i --nosignature --replacefiles /srv/rocky/*/system-1-* /srv/rocky/*/chrony-1-*

# Debian's own tools do not exist there.
rm /usr/bin/apt* /usr/bin/dpkg* /usr/bin/deb-systemd-* /usr/sbin/pam-auth-update /usr/sbin/update-rc.d /usr/sbin/invoke-rc.d
systemctl daemon-reload
systemctl enable --now sshd chronyd logrotate.timer
