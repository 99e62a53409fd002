# `suil_simulate` simulates the transactions for which `suil_transactions` calls `suil_transaction LATEST OPTIONS EARLIER WORD...`.
# EARLIER has the words of those before it. For each it prints these lines, and `end`:
#   installs NAME      for each package that would come
#   removes OTHER      for each package that would go, and `cause NAME OTHER` if NAME alone removes it
#   missing NAME       for each name that even a new index lacks
#   unmet TEXT         for each dependency that apt cannot solve, even with a new index
# One call for all would hide problems: a later transaction can give apt a choice that an earlier one does not have.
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
  said=$(suil_with_errors apt-get "$how" install $options -- "$@" 2>&1)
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
# Runs the command $step with the words that a transaction still has to install.
suil_transaction() {
  latest=$1 options=$2 earlier=$3 number=$((number + 1))
  shift 3
  for word do
    shift
    case $latest$there in false*" $word "*) ;; *) set -- "$@" "$word" ;; esac
  done
  "$step" "$@"
}
# Listing the downloads solves the same request in less than half the time, but tells nothing about removals and problems.
# Without the host's archives, it also lists the files that are there.
suil_list() {
  [ $# != 0 ] && [ -n "$answers" ] && suil_index '' || return 0
  # The first call may have to build the cache, which needs room.
  # shellcheck disable=SC2034 # apt-index.sh uses it
  [ "$started" != 0 ] || suil_with apt-cache policy dpkg >/dev/null || suil_apt_cache=
  (
    how=--print-uris options="$options -y --no-remove -oDir::Cache::archives=$answers"
    suil_try "$@" && printf '%s\n' "$said" | awk -v foreign=" $foreign " '/^\047/ {
      split($(NF - ($NF !~ /^[0-9]+$/) - 1), part, "_")
      sub(/[.].*/, "", part[3])
      print "installs " part[1] (index(foreign, " " part[3] " ") ? ":" part[3] : "")
    }' >"$answers/$number.new" && mv "$answers/$number.new" "$answers/$number"
  ) 2>/dev/null &
  [ $(((started += 1) % at_once)) != 0 ] || wait
}
suil_simulate() {
  foreign=$(dpkg --print-foreign-architectures | tr '\n' ' ') started=0 how=-s
  case $(nproc 2>/dev/null) in '' | 1) at_once=1 ;; 2 | 3) at_once=2 ;; *) at_once=4 ;; esac
  ! answers=$(mktemp -d -p /var/tmp 2>/dev/null) || suil_keep_cache "$answers"
  for step in suil_list suil_trial; do
    number=0
    suil_transactions
    wait
  done
}
suil_trial() {
  if [ $# = 0 ] || ! suil_index ''; then
    :
  elif [ -n "$answers" ] && [ -e "$answers/$number" ]; then
    cat "$answers/$number"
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
