# `suil_set KIND NAME VARIANT FOLDER VALUE` stores a setting, or deletes it if VALUE is empty.
# shellcheck shell=sh
suil_set() {
  own=$(suil_local "$@")
  [ "$own" = "$5" ] || case $1 in
    boolean) setsebool -P "$2" "$5" ;;
    port) suil_manage "$5" port -p "$3" "$2" ;;
    *) suil_manage "$5" fcontext -f "${3%ll}" "$2" ;;
  esac
  case $1 in
    boolean) setsebool "$2" "$5" ;;
    fcontext) suil_relabel_matches "$2" "$4" ;;
  esac
}
suil_manage() {
  type=$1 kind=$2
  shift 2
  if [ -z "$type" ]; then
    semanage "$kind" -d "$@"
  elif [ -n "$own" ]; then
    semanage "$kind" -m -t "$type" "$@"
  elif ! said=$(semanage "$kind" -a -t "$type" "$@" 2>&1); then
    # Older versions do not add what the policy defines.
    case $said in *'already defined'*) semanage "$kind" -m -t "$type" "$@" ;; *) echo "$said" >&2 && return 1 ;; esac
  fi
}
suil_relabel_matches() {
  [ "$(readlink -e -- "$2")" = "$2" ] || return 0
  only=
  [ "$2" != / ] || only=-xdev
  find "$2" $only -print0 2>/dev/null | grep -zxP -e "$1" | tr '\n\0' '\001\n' | suil_policy | suil_choose | suil_set_labels
}
