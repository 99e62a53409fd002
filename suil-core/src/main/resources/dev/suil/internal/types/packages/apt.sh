# `suil_apt WORD...` runs apt-get without questions. `suil_patiently WORD...` waits for the locks of apt and dpkg.
# The packages in $suil_hold are held if the script succeeds. Without Pattern-Only, apt reads an unknown name with a dot or a plus as a regular expression.
# shellcheck shell=sh
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l APT_LISTCHANGES_FRONTEND=none UCF_FORCE_CONFFOLD=1
# shellcheck disable=SC1007 # empty on purpose
log= folder= held= taken= archives=
suil_end() {
  [ $? != 0 ] || held=$held${suil_hold:+ $suil_hold}
  rm -rf "$log" "$folder"
  # Early downloads that apt has not needed. See apt-downloaded.sh.
  # shellcheck disable=SC2086 # a list of names
  [ -z "$archives" ] || (cd "${archives}partial" && rm -f -- $taken) 2>/dev/null || :
  # shellcheck disable=SC2086
  [ -z "$held" ] || apt-mark hold -- $held >/dev/null
}
trap suil_end EXIT
trap 'exit 1' HUP INT TERM
# A file and no pipe: a daemon that a package starts may keep a pipe open for ever.
log=$(mktemp)
suil_holder() { grep -e 'Could not get lock' -e 'locked by another process' "$log" | head -n 1; }
suil_patiently() {
  left=150
  until "$@" </dev/null >"$log" 2>&1; do
    holder=$(suil_holder)
    if [ $left -gt 0 ] && [ -n "$holder" ]; then
      [ $left -lt 150 ] || echo "waiting: $holder" >&2
      left=$((left - 1))
      sleep 2
    else
      cat "$log"
      [ -z "$holder" ] || echo "$holder"
      sed -n -e '/^dpkg: error processing/{N;s/\n */ /p;}' -e '/^E: Failed to fetch/p' "$log" | head -n 1
      return 1
    fi
  done
}
suil_apt() {
  suil_patiently apt-get -q -y -o Dpkg::Use-Pty=0 -o APT::Cmd::Pattern-Only=true ${suil_apt_cache:+"-oDir::Cache::srcpkgcache=$suil_apt_cache"} \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "$@"
}
