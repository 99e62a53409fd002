# Prints what the units and programs in the arguments need, then the packages of those paths. See Dependencies.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
set -f
# Prints the need $1. The first step towards it is $word in $file.
suil_need() { printf 'needs\t%s\t%s\t%s\n' "$1" "$word" "$file"; }
suil_path() {
  suil_need "path $1"
  real=$(readlink -f -- "$1") || return 0
  [ "$real" = "$1" ] || printf 'behind\tpath %s\t%s\t%s\n' "$real" "$word" "$file"
}
suil_program() {
  case $1 in
    /*) suil_path "$1" ;;
    *) found=$(command -v -- "$1") && case $found in /*) suil_path "$found" ;; esac ;;
  esac
}
# Prints kind, word and file for each thing that the files of a unit name.
suil_named() {
  systemctl cat -- "$1" 2>/dev/null | awk '
    /^# \// && last == "" { file = substr($0, 3) }
    { last = $0 }
    match($0, /^[A-Za-z]+ *=/) {
      key = substr($0, 1, RLENGTH - 1); sub(/ +$/, "", key)
      value = substr($0, RLENGTH + 1); gsub(/["\047]/, " ", value)
      n = split(value, words, " ")
      for (i = 1; i <= n && words[1] !~ /^-/; i++) {
        word = words[i]; sub(/^[@+!:]+/, "", word)
        if (key ~ /^(Requires|Requisite|BindsTo|Unit|Service)$/) print "unit", word, file
        else if (key ~ /^(User|Group)$/) print tolower(key), word, file
        else if (key ~ /^(ExecStart|ExecStartPre|ExecReload|WorkingDirectory|EnvironmentFile)$/ && (i == 1 || word ~ /^\//))
          print "program", word, file
      }
    }'
}
# $2 counts the units that lead to it.
suil_unit() (
  shown=$(systemctl show -p Id,FragmentPath -- "$1" 2>/dev/null) || exit 0
  id=$(printf '%s\n' "$shown" | sed -n 's/^Id=//p')
  fragment=$(printf '%s\n' "$shown" | sed -n 's/^FragmentPath=//p')
  [ "$2" != 0 ] || printf 'is\t%s\n' "$id"
  suil_need "unit $id"
  # A file that only overrides that of a package can go.
  for folder in /lib /usr/lib; do
    [ -z "$fragment" ] || [ ! -f "$folder/systemd/system/${fragment##*/}" ] || fragment=$folder/systemd/system/${fragment##*/}
  done
  [ -z "$fragment" ] || suil_need "path $fragment"
  case $2:$id in
    4:* | [1-3]:*.target) exit 0 ;;
    *.timer | *.socket | *.path) suil_unit "${id%.*}.service" $(($2 + 1)) ;;
  esac
  suil_named "$1" | while read -r kind name source; do
    [ "$2" != 0 ] || word=$name file=$source
    case $kind in
      unit) suil_unit "$name" $(($2 + 1)) ;;
      program) suil_program "$name" ;;
      *) suil_need "$kind $name" ;;
    esac
  done
)
# The word is the unit.
suil_running() {
  # shellcheck disable=SC2046 # a list of names
  set -- $(systemctl list-units --plain --no-legend --state=active --type=service,socket | cut -d ' ' -f 1)
  [ $# = 0 ] || systemctl show -p Id,FragmentPath -- "$@" | awk -F = '
    $1 == "Id" { id = $2 } $1 == "FragmentPath" { path = $2 }
    id != "" && path != "" { printf "needs\tpath %s\t%s\t\n", path, id }
    NF == 0 || id != "" && path != "" { id = path = "" }'
}
word='' file=''
all=$(for key do
  echo of
  case $key in
    'program '*) word=${key#* }; suil_program "$word"; word='' ;;
    'unit '*) [ ! -d /run/systemd/system ] || suil_unit "${key#* }" 0 ;;
    *) [ ! -d /run/systemd/system ] || suil_running ;;
  esac
done </dev/null)
printf '%s\n' "$all"
# A package may know a path with or without /usr.
paths=$(printf '%s\n' "$all" | awk -F '\t' '$2 ~ /^path \/[^ *?[\\]*$/ {
  path = substr($2, 6); sub(/^\/usr\//, "/", path)
  if (!seen[path]++) print path, "/usr" path }')
# shellcheck disable=SC2086 # a list of paths
if [ -z "$paths" ]; then :
elif command -v dpkg-query >/dev/null 2>&1; then
  # Many packages share a folder.
  dpkg-query -S -- $paths 2>/dev/null | awk 'NF == 2 { sub(/:.*/, "", $1); printf "owner\t%s\t%s\n", $2, $1 }'
elif command -v rpm >/dev/null 2>&1; then
  for path in $paths; do
    [ -f "$path" ] && name=$(rpm -qf --qf '%{NAME} ' -- "$path" 2>/dev/null) && printf 'owner\t%s\t%s\n' "$path" "${name%% *}"
  done
fi
echo end
