# Makes what paths.yaml needs, and files with labels that an administrator chose.
# shellcheck shell=sh
set -e
# Under emulation, sessions and generators take longer than all the rest.
sed -i /pam_systemd/d /etc/pam.d/common-session
mkdir -p /etc/systemd/system-generators
for generator in /usr/lib/systemd/system-generators/*; do
  case $generator in *fstab*) ;; *) ln -sf /dev/null "/etc/systemd/system-generators/${generator##*/}" ;; esac
done
restorecon -R /etc/pam.d /etc/systemd/system-generators

cd /root
mkdir -p source/bin source/doc
echo tool >source/bin/tool
echo odd >'source/bin/new
line'
echo page >source/doc/page
tar -C source -czf app.tar.gz .
git -C source init -q
git -C source add .
git -C source -c user.name=a -c user.email=a@example.com commit -q -m one
mkfs.ext4 -q /dev/vdb

mkdir -p /srv/custom/app/doc /srv/custom/gone /srv/shared
cd /srv/custom
touch file edited removed app/doc/page gone/file
ln -s file link
chcon -h -t httpd_sys_content_t file edited removed link app/doc/page gone gone/file
install -o admin -m 600 /dev/null /home/admin/.ssh/known_hosts
chcon -t user_tmp_t /home/admin/.ssh/known_hosts
chcon -t public_content_t /srv/shared
