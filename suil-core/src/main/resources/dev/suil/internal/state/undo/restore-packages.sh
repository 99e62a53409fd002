# A part of undo.sh: saves and restores the list of packages.
# shellcheck disable=SC2154,SC2034 # undo.sh has the variables
# shellcheck shell=sh

packages() { [ -e "$undo/packages" ] || { installed >"$undo/packages"; unflushed=yes; }; }
# Prints the name and version of each package.
installed() {
  if has dpkg-query; then dpkg-query -W -f '${db:Status-Status} ${binary:Package} ${Version}\n' | sed -n 's/^installed //p'
  elif has apk; then sed -n '/^P:/{s///;h;};/^V:/{s///;H;g;s/\n/ /p;}' /lib/apk/db/installed
  elif has pacman; then pacman -Q
  elif has rpm; then
    # A host can have several versions of a package, such as its kernels.
    rpm -qa --qf '%{NAME} %{VERSION}-%{RELEASE}\n' | sort |
      awk '{ versions[$1] = versions[$1] "," $2 } END { for (name in versions) print name, substr(versions[name], 2) }'
  fi
}
install_again() {
  if has apt-get; then DEBIAN_FRONTEND=noninteractive apt-get -y -q --no-install-recommends -o DPkg::Lock::Timeout=60 \
    -o APT::Cmd::Pattern-Only=true install -- "$@"
  elif has apk; then apk add -- "$@"
  elif has pacman; then pacman -S --noconfirm -- "$@"
  # Older versions of dnf5 refuse `--`.
  elif has dnf; then dnf -y install "$@"
  elif has dnf5; then dnf5 -y install "$@"
  elif has yum; then yum -y install "$@"
  elif has zypper; then zypper -n install -- "$@"
  fi
}

lost_packages() {
  installed >"$undo/now"
  awk 'NR == FNR { is[$1]; next } !($1 in is) { print $1 }' "$undo/now" "$undo/packages"
}
put_packages() {
  [ -s "$undo/packages" ] || return 0
  lost=$(lost_packages)
  if [ -n "$lost" ] && [ -z "$booting" ]; then
    # shellcheck disable=SC2086 # a list of names
    install_again $lost </dev/null
    lost=$(lost_packages)
    rm -f "$undo/left" "$undo/keep" "$undo/unrestored"
    put_files again
    put_scripted early
    put_handlers
    put_services
    put_scripted late
  fi
  for name in $lost; do left "package $name, which was removed"; done
  awk 'NR == FNR { was[$1] = $2; next } was[$1] != $2 {
    print "package " $1 (was[$1] == "" ? ", which was installed" : ", which was " was[$1] " and is " $2)
  }' "$undo/packages" "$undo/now" >>"$undo/left"
}
