# The functions for a host on which programs.sh replaces a program. This text is passed on to other shells in single
# quotes, also through find. So it has neither a single quote nor an empty pair of braces.
# shellcheck disable=SC2154,SC2030,SC2031 # programs.sh and the callers set the variables
# shellcheck shell=sh
suil_prelude="suil_q=\\$suil_q suil_programs=$suil_q$suil_programs$suil_q; eval \"\$suil_programs\"; "
suil_start() {
  [ "$1 ${2:-}" = "sh -c" ] || { "$@"; return; }
  suil_code=$3
  shift 3
  exec sh -c "$suil_prelude$suil_code" "$@"
}
find() (
  before=
  for word do
    shift
    case $before:$word in
      -*name:* | -*path:*) set -- "$@" "$word"; word= ;;
      *:-exec | *:-execdir) set -- "$@" "$word" sh -c "${suil_prelude}suil_start \"\$@\"" sh ;;
      *) set -- "$@" "$word" ;;
    esac
    before=$word
  done
  exec find "$@"
)
xargs() (
  options=
  while [ "${1:-}" = -0 ] || [ "${1:-}" = -r ]; do options=$options${1#-}; shift; done
  case ${1:--} in -*) ;; *) set -- sh -c "${suil_prelude}suil_start \"\$@\"" sh "$@" ;; esac
  exec xargs ${options:+"-$options"} "$@"
)
suil_owners() (
  program=$1
  shift
  [ "$1" = -h ] || exec "$program" "$@"
  shift
  [ "$1" != -- ] || shift
  owners=$1 status=0
  shift
  for file do suil_set_owners || status=1; done
  exit $status
)
# Another user may replace $file by a link at any moment. So a folder is entered, and anything else gets a second name in
# a private folder. With -R, chown follows no link in there.
suil_set_owners() (
  case $file in */*) cd -P -- "${file%/*}/" || exit ;; esac
  name=${file##*/} above=${PWD%/}
  if [ ! -L "./$name" ] && [ -O . ] && [ $((0$(stat -c %a .) & 022)) = 0 ] || [ "${name:-.}" = . ]; then
    exec "$program" -h -- "$owners" "./$name"
  elif [ ! -L "./$name" ] && [ -d "./$name" ]; then
    cd -P "./$name" && cd -P /proc/self/cwd && [ "$PWD" = "$above/$name" ] && exec "$program" -- "$owners" .
  elif private=$(mktemp -d ./.suil.XXXXXX) && cd -P "$private" && [ -O . ] && [ $((0$(stat -c %a .) & 077)) = 0 ]; then
    mkdir names && ln -- "../$name" names/one && command "$program" -hR -- "$owners" names
    status=$?
    rm -rf names
    rmdir "../${private##*/}"
    exit $status
  fi
  echo "cannot set the owner of $above/$name: it was replaced meanwhile, or its folder is read-only" >&2
  exit 1
)
