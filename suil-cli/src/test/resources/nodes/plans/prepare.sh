# The programs and the repository that the written edits use.
# shellcheck shell=sh
set -e
export DEBIAN_FRONTEND=noninteractive
mkdir -p /var/lib/debs
cd /var/lib/debs
package() { # NAME VERSION [FIELD]
  mkdir -p "$1/DEBIAN"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: Bob <bob@example.com>\nDescription: none\n%s\n' "$1" "$2" "${3:-Section: misc}" >"$1/DEBIAN/control"
  dpkg-deb --build "$1" "$1_$2.deb" >/dev/null
  dpkg-deb -f "$1_$2.deb"
  printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$1_$2.deb" "$(stat -c %s "$1_$2.deb")" "$(sha256sum <"$1_$2.deb" | cut -c1-64)"
}
{
  package suil-common 1
  package suil-left 1 'Depends: suil-common'
  package suil-right 1 'Depends: suil-common'
  package suil-tool 1
  package suil-tool 2
} >Packages
echo 'deb [trusted=yes] file:/var/lib/debs ./' >/etc/apt/sources.list.d/debs.list
apt-get -qq update
printf '[user]\nname = Bob\nemail = bob@example.com\n' >/etc/gitconfig

# "mark NAME" lets the observer count how often a command has run.
printf '#!/bin/sh\necho "$*" >>/run/ran\n' >/usr/bin/mark
: >/run/ran
chmod 666 /run/ran

# "unit NAME" starts a service whose reload runs /run/NAME.check, if there is one.
cat >/usr/bin/unit <<'END'
#!/bin/sh
cat >"/lib/systemd/system/$1.service" <<UNIT
[Service]
ExecStart=/bin/sleep infinity
ExecReload=/bin/sh -c 'test ! -e /run/$1.check || sh /run/$1.check'
UNIT
systemctl daemon-reload
systemctl start "$1"
END
chmod 755 /usr/bin/mark /usr/bin/unit

git init -q -b main /var/lib/shop.git
cd /var/lib/shop.git
for version in 1 2; do
  printf '#!/bin/sh\n# version %s\nexec sleep infinity\n' "$version" >server
  chmod 755 server
  git add server
  git commit -qm "$version"
  git tag "v$version"
done
