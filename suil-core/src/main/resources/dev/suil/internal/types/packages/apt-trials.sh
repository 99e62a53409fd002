# `suil_trial LATEST OPTIONS EARLIER WORD...` simulates one transaction. EARLIER has the words of those before it. It prints:
#   installs NAME      for each package that would come
#   removes OTHER      for each package that would go, and `cause NAME OTHER` if NAME alone removes it
#   missing NAME       for each name that even a new index lacks
#   unmet TEXT         for each dependency that apt cannot solve, even with a new index
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
there=" $(dpkg-query -W -f '${db:Status-Status} ${Package} ${Package}:${Architecture}\n' |
  sed -n 's/^installed//p' | tr '\n' ' ') "
suil_try() {
  # apt would drop a plus from the end of an unknown name.
  for suil_word do
    shift
    case $suil_word in *[:=]*) ;; *+) suil_word=$suil_word:native ;; esac
    set -- "$@" "$suil_word"
  done
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $options -- "$@"
  # shellcheck disable=SC2154 # set earlier: $use
  [ -z "$use" ] || set -- -o Dir::State::lists="$use" -o Dir::Cache::pkgcache="$use/cache.bin" \
    -o Dir::Cache::srcpkgcache= "$@"
  said=$(apt-get -s -o APT::Cmd::Pattern-Only=true install "$@" 2>&1 </dev/null)
}
suil_said() { printf '%s\n' "$said" | awk -v step="$1" -v mark="$2" '$1 == step { print mark " " $2 }'; }
suil_unmet() { printf '%s\n' "$said" | sed -n '/have unmet dependencies:$/,/^[^ ]/s/^  */unmet /p' | head -n 5; }
suil_try_after_earlier() {
  set -f
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $earlier "$@"
  set +f
  [ -n "$earlier" ] && suil_try "$@"
}
suil_solved() {
  suil_said Inst installs
  removes=$(suil_said Remv removes)
  [ -n "$removes" ] || return 0
  for word do
    if [ $# = 1 ] || suil_try "$word"; then suil_said Remv "cause ${word%%=*}"; fi
  done
  if suil_try_after_earlier "$@"; then suil_said Remv removes | grep -xF -e "$removes"; else echo "$removes"; fi
}
suil_trial() {
  latest=$1 options=$2 earlier=$3
  shift 3
  for word do
    shift
    case $latest$there in false*" $word "*) ;; *) set -- "$@" "$word" ;; esac
  done
  if [ $# = 0 ] || ! suil_index ''; then
    :
  elif suil_try "$@" || { suil_index 0 && suil_try "$@"; }; then
    suil_solved "$@"
  elif ! suil_index 0; then
    :
  elif [ -n "$(suil_unmet)" ]; then
    suil_try_after_earlier "$@" || suil_unmet
  else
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
