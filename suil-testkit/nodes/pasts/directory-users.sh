# The user ldapu and the group "domain users" come from a second NSS source, as with LDAP.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install libnss-extrausers
echo 'ldapu:x:5001:5000:Directory user:/srv/ldapu:/bin/sh' >/var/lib/extrausers/passwd
echo 'ldapu:*:19000::::::' >/var/lib/extrausers/shadow
echo 'domain users:x:5000:' >/var/lib/extrausers/group
sed -i -E 's/^(passwd|group|shadow):.*/& extrausers/' /etc/nsswitch.conf
install -d -o 5001 -g 5000 /srv/ldapu
