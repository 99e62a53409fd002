# `suil_keep_cache FOLDER` sets $suil_apt_cache to a file in FOLDER if the host has switched apt's cache of the index off.
# apt would then parse the index in each call. It compares the cache with the index before each use, and the state of the
# installed packages is not in it.
# shellcheck shell=sh
suil_keep_cache() {
  case $(apt-config shell file Dir::Cache::srcpkgcache/f 2>/dev/null) in
    *"=''" | *"='/dev/null'") export suil_apt_cache="$1/sources.bin" ;;
  esac
}
