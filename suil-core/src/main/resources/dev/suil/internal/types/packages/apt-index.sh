# Reads a current index without changing the host's own. See AptIndex.
# shellcheck shell=sh
# shellcheck disable=SC1007 # empty on purpose
lists= use= fetched= answers=
trap '[ -z "$lists$answers" ] || rm -rf "$lists" "$answers"' EXIT
trap 'exit 1' HUP INT TERM
suil_with() { suil_with_errors "$@" 2>/dev/null; }
suil_with_errors() {
  program=$1
  shift
  [ -z "$use" ] || set -- -o Dir::State::lists="$use" -o Dir::Cache::pkgcache="$use/cache.bin" \
    -o Dir::Cache::srcpkgcache= "$@"
  "$program" -q -o APT::Cmd::Pattern-Only=true ${suil_apt_cache:+"-oDir::Cache::srcpkgcache=$suil_apt_cache"} "$@" </dev/null
}
suil_index() {
  use=
  suil_is_old "$1" || return 0
  [ -n "$fetched" ] || suil_fetch
  use=$lists
  return "$fetched"
}
# `suil_usable_index AGE OPTIONAL LABEL` accepts a failed update if OPTIONAL is not empty, and reports it under LABEL.
suil_usable_index() {
  suil_index "$1" || { [ -n "$2" ] && ! suil_is_old '' && printf 'stale\t%s\n' "$3"; }
}
suil_fetch() {
  # shellcheck disable=SC2015 # either failure counts
  lists=$(mktemp -d -p /var/tmp) && chmod 755 "$lists" || { fetched=1; return; }
  # Only files that have changed are then downloaded.
  cp -l /var/lib/apt/lists/*_* "$lists" 2>/dev/null
  use=$lists
  # shellcheck disable=SC2034 # apt-update-errors.sh prints it
  fetch_log=$(suil_with_errors apt-get update -o Acquire::Retries=0 -o Acquire::http::Timeout=15 \
    -o Acquire::https::Timeout=15 -o APT::Update::Error-Mode=any 2>&1)
  fetched=$?
}
