# Downloads the packages of the transactions in $suil_apt_folder while the shell $1 applies, and then removes that folder. It
# takes none of apt's locks. An install downloads what is missing at its turn, and reports its own errors, so none counts here.
#   later.N/packages   the words of a transaction, and on a second line its packages. Its install removes the folder
#   later.N/partial    its files, and in later.N/sizes their names and full sizes
#   later.N/done       all its files are there
#   go                 an install has started, so the index is the one that counts
# shellcheck shell=sh
# shellcheck disable=SC2154 # apt-folder.sh exports $suil_apt_folder
shell=$1 job=
stop_job() { [ -z "$job" ] || { kill -KILL "-$job" "$job"; wait "$job"; }; job=; }
trap 'stop_job; rm -rf "$suil_apt_folder"' EXIT
trap 'exit 1' HUP INT TERM
cd "$suil_apt_folder" && chmod 755 . || exit

pause() { sleep 0.2 && kill -0 "$shell" && [ -d "$suil_apt_folder" ] || exit; }
# Runs the script $2 until it ends, or the folder $1 is gone.
run_for() {
  setsid /bin/sh -c "$2" suil-download "$1" &
  job=$!
  while [ -d "$1" ] && kill -0 "$job"; do pause; done
  stop_job
}
# All transactions are asked together, so that an earlier one can make a package unnecessary. This call must not write the
# cache of the installed packages, which dpkg is changing. An address may have a password.
# shellcheck disable=SC2016 # a script for another shell
list='set -f
(umask 077; : >uris)
apt-get -qq --print-uris --allow-downgrades -o APT::Cmd::Pattern-Only=true -o Acquire::ForceHash=SHA256 \
  -o Dir::Cache::pkgcache= ${suil_apt_cache:+"-oDir::Cache::srcpkgcache=$suil_apt_cache"} install -- $words >uris || rm uris'
# Local files need no download, and other users could see a password in the arguments.
# shellcheck disable=SC2016 # a script for another shell
fetch='later=$1 blocks=1
{ read -r _; read -r names; } <"$later/packages" || exit
set --
while read -r uri file size hash; do
  uri=${uri#?} uri=${uri%?}
  case $uri in *@*) continue ;; *http://* | *https://* | mirror*) ;; *) continue ;; esac
  case " $names " in *" ${file%%_*}"[\ :]*) ;; *) continue ;; esac
  set -- "$@" "$uri" "$PWD/$later/partial/$file" "$hash"
  blocks=$((blocks + size / 512 + 1))
  printf "%s %s\n" "$file" "$size"
done <uris >"$later/sizes"
# apt downloads as its own user, and does not know the sizes.
ulimit -f "$blocks"
[ $# = 0 ] || { rm -rf "$later/partial" && mkdir -m 700 "$later/partial" && chown _apt "$later/partial" &&
  /usr/lib/apt/apt-helper download-file "$@"; } || exit
: >"$later/done"'
# The unpacked files need several times the room of their packages.
has_room() {
  [ -e uris ] && [ $(($(stat -f -c '%a * %S' .) >> 20)) -gt "$(awk '{ sum += $3 } END { print 512 + int(sum / 100000) }' uris)" ]
}

words=$(for later in later.*; do head -n 1 "$later/packages"; done)
export words
while pause; do
  [ -e go ] || continue
  rm -f go uris
  for later in later.*; do
    if [ ! -d "$later" ] || [ -e "$later/done" ]; then continue; fi
    [ -e uris ] || run_for . "$list"
    has_room || break
    run_for "$later" "$fetch"
  done
done
