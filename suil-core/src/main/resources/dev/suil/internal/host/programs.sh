# Chooses the programs and their language for suil's own scripts. See HostPrograms. Needs program-wrappers.sh in $suil_wrappers.
# shellcheck disable=SC2154,SC2016,SC2034
# shellcheck shell=sh
LC_ALL=C
PATH=${PATH:+$PATH:}/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL PATH
suil_programs='' suil_prelude='' suil_chown_checked='' suil_q=\'
suil_use() {
  suil_programs=${suil_programs:-$suil_wrappers}$1
  eval "$suil_programs"
}
# The apply tells each call of undo.sh if this search has found nothing.
suil_found=
[ -n "${suil_no_gnu:-}" ] || for suil_name in base64 basename cat chgrp chmod chown cp cut date dd df dirname du env head id ln ls md5sum mkdir mkfifo \
  mktemp mv od paste readlink realpath rm rmdir sha1sum sha256sum sha512sum sleep sort stat sync tail tee timeout touch tr \
  uname uniq wc; do
  ! command -v "gnu$suil_name" >/dev/null || suil_found="$suil_found$suil_name() { gnu$suil_name \"\$@\"; }; "
done
if [ -z "$suil_found" ]; then suil_no_gnu=yes; else suil_use "$suil_found"; fi

# Before 0.10, uutils follows a link to a folder even with -h. The folder $1 is root's, and may not exist.
suil_check_chown() {
  [ -z "$suil_chown_checked" ] || return 0
  suil_chown_checked=yes
  set -- "$1/chown.$$"
  if (umask 077; exec mkdir -p "$1") && ln -sfn . "$1/link"; then
    chown -h 1 "$1/link" || :
    chgrp -h 1 "$1/link" || :
  fi
  # shellcheck disable=SC3067 # dash, bash and BusyBox have them
  { [ -O "$1" ] && [ -G "$1" ]; } || suil_use 'chown() { suil_owners chown "$@"; }; chgrp() { suil_owners chgrp "$@"; }; '
  rm -rf "$1" || :
} </dev/null >/dev/null 2>&1
