# Sets up broken things of every kind for the failure tests.
set -e
export HOME=/root GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b
apt-get -q -y install git locales >/dev/null 2>&1
runuser -u deploy -- sudo -n true # sudo leaves a file in the home at its first use
mkdir -p /srv/f/full/conf /srv/f/tree/below
echo old >/srv/f/full/tool
echo old >/srv/f/full/conf/b
useradd -m ann
chown ann /srv/f/tree/below

git init -q -b main /srv/f/sub
cd /srv/f/sub; echo sub >f; git add f; git commit -q -m sub
git init -q -b main /srv/f/origin
cd /srv/f/origin
echo one >page; git add page; git commit -q -m one; git tag v1
echo two >page; git commit -q -a -m two; git tag v2
git -c protocol.file.allow=always submodule -q add file:///srv/f/sub sub; git commit -q -m three
git config -f .gitmodules submodule.sub.url file:///srv/f/gone; git commit -q -a -m four; git tag v4
git clone -q -c advice.detachedHead=false -b v1 file:///srv/f/origin /srv/f/cloned 2>/dev/null
git clone -q -c advice.detachedHead=false -b v1 file:///srv/f/origin /srv/f/edited 2>/dev/null
echo mine >/srv/f/edited/page

cat >/etc/systemd/system/broken.service <<'U'
[Service]
ExecStart=/bin/false
Restart=always
RestartSec=1
[Install]
WantedBy=multi-user.target
U
systemctl daemon-reload

# A package that cannot be configured, one that needs it, and one that is fine.
deb() {
  mkdir -p "/tmp/$1/DEBIAN"
  cat >"/tmp/$1/DEBIAN/control"
  [ "$1" != unwilling ] || printf '#!/bin/sh\necho "no, thanks" >&2\nexit 1\n' >"/tmp/$1/DEBIAN/postinst"
  mkdir -p "/tmp/$1/usr/share/$1" "/tmp/$1/etc"
  echo x >"/tmp/$1/usr/share/$1/file"
  chmod -R go-w "/tmp/$1"; chmod 755 "/tmp/$1/DEBIAN"/postinst 2>/dev/null || :
  dpkg-deb --root-owner-group -b "/tmp/$1" /srv/f/debs >/dev/null
  rm -r "/tmp/$1"
}
mkdir -p /srv/f/debs
for name in fine unwilling needy; do
  depends=; [ $name != needy ] || depends='Depends: unwilling, fine'
  printf 'Package: %s\nVersion: 1\nArchitecture: all\nMaintainer: a <a@b>\nDescription: %s\n%s\n' $name $name "$depends" |
    sed '/^$/d' | deb $name
done
cd /srv/f/debs
for deb in *.deb; do
  dpkg-deb -f "$deb"
  printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$deb" "$(stat -c %s "$deb")" "$(sha256sum "$deb" | cut -d ' ' -f 1)"
done >Packages
echo 'deb [trusted=yes] file:/srv/f/debs ./' >/etc/apt/sources.list.d/local.list
apt-get -q update >/dev/null
