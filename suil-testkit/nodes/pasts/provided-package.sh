# A local package that provides the name of the real package tree.
# shellcheck shell=sh
build=$(mktemp -d)
mkdir -p "$build/package/DEBIAN"
printf '%s\n' 'Package: tree-clone' 'Version: 1' 'Architecture: all' 'Provides: tree' 'Conflicts: tree' \
  'Maintainer: Test <test@example.com>' 'Description: Only a name' >"$build/package/DEBIAN/control"
dpkg-deb -b "$build/package" "$build/clone.deb" >/dev/null
dpkg -i "$build/clone.deb" >/dev/null
rm -r "$build"
