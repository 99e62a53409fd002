# Prints what a host is like, one thing on each line. The programs themselves answer, not suil.
# shellcheck shell=sh
cd / || exit 1
find /etc /srv /opt /mnt /usr/local -xdev -type l -printf 'path %p link %l\n' -o -printf 'path %p %y %m %u\n'
# The two hosts may differ in their names.
find /etc /srv /opt /mnt /usr/local -xdev -type f -exec grep -LZ 'web-0[12]' {} + | xargs -0 md5sum |
  awk '$2 !~ "^/etc/ssl/(private/)?(alpha|beta)[.]" { print "path", $2, "content", $1 }'
# Each host makes its own keys.
for file in /etc/ssl/alpha.pem /etc/ssl/beta.pem; do
  [ ! -e "$file" ] || echo "path $file content $(openssl x509 -in "$file" -noout -subject -ext subjectAltName | md5sum)"
done
grep -rlI 'web-0[12]' /etc /srv /opt /mnt /usr/local | while read -r file; do
  echo "path $file content $(sed 's/web-0[12]//g' "$file" | md5sum)"
done
awk '{ print "packaged", $2, "content", $1 }' /var/lib/ucf/hashfile 2>/dev/null
dpkg-query -W -f '${Conffiles}\n' | awk 'NF { print "packaged", $1, "content", $2 }'
systemctl list-units --type service,timer,socket --state active --plain --no-legend |
  awk '$1 !~ /^(user|systemd-|getty|console|run-)/ && $4 != "exited" { print "unit", $1 }'
ss -Hltn | awk '{ sub(/.*:/, "", $4); print "port", $4 }'
nft list ruleset 2>/dev/null | sed -n 's/.* dport \([{} ,0-9]*\).*/\1/p' | tr -cs 0-9 '\n' | sed -n 's/^./open &/p'
awk '$2 ~ "^/mnt" { print "mount", $2 }' /proc/self/mounts
echo "sysctl $(cat /proc/sys/net/ipv4/tcp_keepalive_time)"
# The order of added lines follows the history.
sed 's/^/edited /' /etc/edited.conf
sort /etc/sysctl.d/99-zz-suil.conf 2>/dev/null | uniq -c | sed 's/^ */sysctl-line /'
dpkg-query -W -f '${db:Status-Status} ${Package}\n' | grep '^installed '
apt-mark showmanual | sed 's/^/package /'
echo "hostname $(hostname | sed 's/web-0[12]/own/')"
for name in alpha beta found alpha-admin beta-admin; do
  sudo -l -U "$name" 2>/dev/null | sed -n "s/^ *(ALL.*) /sudo $name /p"
  ! grep -q "^$name:[$]" /etc/shadow || echo "password $name"
done
for name in alpha beta; do
  PGPASSWORD=secret psql -XqAt -h 127.0.0.1 -U "$name" shop 2>/dev/null <<'END' | sed "s/^/postgresql $name /"
SELECT 'login' UNION SELECT 'createdb' FROM pg_roles WHERE rolname = user AND rolcreatedb
UNION SELECT one FROM unnest('{select, insert}'::text[]) AS one WHERE has_table_privilege('mine', one)
END
  mariadb --no-defaults -BN -u "$name" -psecret -e 'SHOW GRANTS' 2>/dev/null | sed "s/^/mariadb $name /"
done
