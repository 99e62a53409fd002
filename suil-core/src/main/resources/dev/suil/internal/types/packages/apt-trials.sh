# `suil_trial LATEST OPTIONS WORD...` simulates an installation. It prints `removes OTHER` for each package that would go,
# `cause NAME OTHER` if NAME alone removes it, and `missing NAME` for each name that even a new index lacks.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
there=" $(dpkg-query -W -f '${db:Status-Status} ${Package} ${Package}:${Architecture}\n' |
  sed -n 's/^installed//p' | tr '\n' ' ') "
suil_try() {
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $options -- "$@"
  # shellcheck disable=SC2154 # set earlier: $use
  [ -z "$use" ] || set -- -o Dir::State::lists="$use" -o Dir::Cache::pkgcache="$use/cache.bin" \
    -o Dir::Cache::srcpkgcache= "$@"
  said=$(apt-get -s install "$@" 2>&1 </dev/null)
}
suil_removes() { printf '%s\n' "$said" | awk -v mark="$1" '$1 == "Remv" { print mark " " $2 }'; }
suil_trial() {
  latest=$1 options=$2
  shift 2
  for word do
    shift
    case $latest$there in false*" $word "*) ;; *) set -- "$@" "$word" ;; esac
  done
  if [ $# = 0 ] || ! suil_index ''; then
    :
  elif suil_try "$@" || { suil_index 0 && suil_try "$@"; }; then
    if suil_removes removes | grep .; then
      for word do
        if [ $# = 1 ] || suil_try "$word"; then suil_removes "cause ${word%%=*}"; fi
      done
    fi
  elif suil_index 0; then
    for word do
      suil_try "$word" || case $said in
        # An earlier package can provide it.
        *'is a virtual package provided by'*) ;;
        *'Unable to locate package'* | *'has no installation candidate'*) suil_is_provided "$word" || echo "missing ${word%%=*}" ;;
      esac
    done
  fi
  echo end
}
# A package from a file can provide a name that no index has.
suil_is_provided() { dpkg-query -W -f '${Provides}\n' | tr -s ', ' '[\n*]' | grep -qxF -e "$1"; }
