# Old services that somebody holds at their versions: nis and database.
# shellcheck shell=sh
build=$(mktemp -d)
mkdir -p "$build/package/DEBIAN"
for name in nis database; do
  printf '%s\n' "Package: $name" 'Version: 9' 'Architecture: all' 'Maintainer: Test <test@example.com>' \
    'Description: Only a name' >"$build/package/DEBIAN/control"
  dpkg-deb -b "$build/package" "$build/$name.deb" >/dev/null
  dpkg -i "$build/$name.deb" >/dev/null
  echo "$name hold" | dpkg --set-selections
done
rm -r "$build"
