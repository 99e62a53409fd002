# `suil_prepare_apt SCRIPT WORDS NAMES...` runs in the shell of an apply. It makes $suil_apt_folder for apt's cache and for early
# downloads, and starts apt-download.sh, which is SCRIPT. Each pair of WORDS and NAMES is a transaction and its packages.
# Installs work without the folder, so a host with little room gets none. Needs apt-cache.sh.
# shellcheck shell=sh
suil_prepare_apt() {
  # Only a power failure leaves one behind.
  rm -rf /var/cache/apt/suil.??????
  command -v setsid && stat -f -c '%a %S' /var/cache/apt | awk '$1 * $2 > 1e9 { room = 1 } END { exit !room }' &&
    suil_apt_folder=$(mktemp -d /var/cache/apt/suil.XXXXXX) || return 0
  export suil_apt_folder
  suil_keep_cache "$suil_apt_folder"
  (
    script=$1 number=1000
    shift
    while [ $# != 0 ]; do
      later=$suil_apt_folder/later.$((number += 1))
      mkdir "$later" && printf '%s\n' "$1" "$2" >"$later/packages"
      shift 2
    done
    setsid /bin/sh -c "$script" suil-download "$$" &
  )
}
