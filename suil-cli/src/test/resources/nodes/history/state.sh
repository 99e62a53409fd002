# The functions of host_edits, about the things that are named $name. Only the host's own programs answer.
# shellcheck disable=SC2154 # the caller sets the name
# shellcheck shell=sh
own=/srv/$name web=/var/www/html
export DEBIAN_FRONTEND=noninteractive
cd / || exit

sum() { echo "sha256:$(sha256sum <"$web/$1" | cut -d ' ' -f 1)"; }
lines() { mkdir -p "$own" && printf 'a\nb\nc\nk=0\n' >"$own/f"; }
unit() {
  printf '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >"/lib/systemd/system/$name.service"
  systemctl daemon-reload
}
no_firewall() { nft flush ruleset; rm -rf /etc/suil/firewall; }
deb() {
  mkdir -p "$1/DEBIAN"
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: Bob <bob@example.com>\n%bDescription: a test\n' "$1" "$2" "$3" >"$1/DEBIAN/control"
  printf '#!/bin/sh\ndebconf-show %s >/srv/%s.answers 2>&1; echo get %s/q | debconf-communicate >>/srv/%s.answers; :\n' "$1" "$1" "$1" "$1" >"$1/DEBIAN/postinst"
  printf '#!/bin/sh\nrm -f /srv/%s.answers\n' "$1" >"$1/DEBIAN/postrm"
  chmod 755 "$1/DEBIAN/postinst" "$1/DEBIAN/postrm"
  SOURCE_DATE_EPOCH=0 dpkg-deb -Znone --build "$1" "$1_$2.deb" >/dev/null
  dpkg-deb -f "$1_$2.deb"
  printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$1_$2.deb" "$(wc -c <"$1_$2.deb")" "$(sha256sum <"$1_$2.deb" | cut -d ' ' -f 1)"
}
# A repository with two versions of the package, which recommends a second one.
packages() (
  mkdir -p "$web/$name" && cd "$web/$name" || exit
  { deb "$name" 1 "Recommends: $name-more\n"; deb "$name" 2 "Recommends: $name-more\n"; deb "$name-more" 1 ''; } >Packages
  sha256sum ./*.deb | sed 's, \./, ,' >SUMS
  printf 'Suite: %s\nDate: Sat, 01 Jan 2022 00:00:00 UTC\nSHA256:\n %s %s Packages\n' "$name" "$(sum "$name/Packages" | cut -d : -f 2)" "$(wc -c <Packages)" >Release
  echo "deb [trusted=yes] http://127.0.0.1/$name ./" >/etc/apt/sources.list.d/law.list
  apt-get -qq update
)
mariadb_runs() { command -v mariadbd || apt-get -qqy --no-install-recommends install mariadb-server; }
postgresql_runs() {
  command -v psql || { apt-get -qqy --no-install-recommends install postgresql && pg_createcluster --start -p 5433 15 second; }
}
sql() { runuser -u postgres -- psql -XqAt -p "$1" -c "$2" "${3:-postgres}"; }

# Everything at and below these paths. suil's note in an unpacked folder and Git's own files are no part of the state.
tree() {
  find "$@" \( -name .git -o -name .suil-archive \) -prune -o -printf '%p %y %m %u:%g %l\n' -type f -exec md5sum {} \; |
    LC_ALL=C sort # A service has the host's locale, which an earlier edit may have changed.
}
mounts() {
  findmnt -n -o SOURCE,FSTYPE,OPTIONS -M "$own" | sed 's/,lowerdir=.*//'
  grep -w "$own" /etc/fstab
}
checkout() { [ ! -e "$own/.git" ] || (cd "$own" && git rev-list HEAD && git remote -v && git submodule status); }
accounts() {
  # The numbers follow the history of a host, unless the data sets them.
  awk -F : -v name="$name" '$1 == name { $3 = $3 < 1000 ? "system" : "ordinary"; $4 = ""; print }' /etc/passwd /etc/group
  grep "^$name:" /etc/shadow
  id -Gn "$name" | xargs -n 1 | sort
}
databases() {
  ! command -v mariadb >/dev/null || for query in "SHOW CREATE DATABASE $name" "SHOW GRANTS FOR $name@localhost"; do mariadb -BNe "$query"; done
  command -v psql >/dev/null || return 0
  sql 5432 "\\l $name" | cut -d '|' -f 1-5
  sql 5432 "\\du $name"
  sql 5432 'SELECT extname FROM pg_extension ORDER BY 1' "$name"
  sql 5432 "SELECT defaclobjtype, defaclacl FROM pg_default_acl ORDER BY 1" "$name"
  for password in a b; do PGPASSWORD=$password psql -XqAt -h 127.0.0.1 -U "$name" -c "SELECT '$password'" postgres; done
}
state() {
  tree "$own" "$own".* "/home/$name"* "/etc/cron.d/$name" "/etc/apt/sources.list.d/$name".*
  mounts
  checkout
  accounts
  databases
  dpkg-query -Wf '${Package} ${Version} ${db:Status-Abbrev}\n' "$name" "$name-more" | grep ' .i'
  systemctl show -p LoadState,ActiveState,UnitFileState "$name"
}
