# A part of undo.sh: keeps each file as it was before suil first changed it.
# shellcheck disable=SC2154,SC2034 # undo.sh has the variables
# shellcheck shell=sh

# Runs a call that saves a file, and keeps that copy if the file is someone else's.
original() {
  if [ "$kind $1" = 'shortcut file' ] && list_absent "$2"; then return 0; fi
  item='' may_be_original=yes
  "$@"
  may_be_original=no
  [ -z "$item" ] || ! resolve "$saved_path" || printf '%s\n' "$resolved" >"$item.resolved"
  [ -z "$item" ] || [ "$item" = "$queued" ] || take_original "$saved_path"
}
take_original() {
  if [ ! -e "$item.new" ]; then
    [ -f "$item.was" ] && [ ! -L "$item.was" ] && ! is_written "$1" || return 0
    keep_original "$1" "$item.was" || return 0
  fi
  claim_original "$1"
}
claim_original() {
  case $1 in *"$nl"*) return 0 ;; esac
  : >"$item.original"
  [ -e "$item.new" ] || claim_path "$1"
}
claim_path() {
  add_written "$1"
  : >"$item.claimed"
}

# Sets $resolved to the path $1 without the links above it. Fails if there are none.
resolve() {
  linked=${1%/*}
  while [ -n "$linked" ] && [ ! -L "$linked" ]; do linked=${linked%/*}; done
  [ -n "$linked" ] || return 1
  linked=${1%/*}
  while [ ! -d "${linked:-/}" ]; do linked=${linked%/*}; done
  resolved=$(cd -P "${linked:-/}" && printf '%s.' "${PWD%/}${1#"$linked"}") || return 1
  resolved=${resolved%.}
  case $resolved in *"$nl"* | "$1") return 1 ;; esac
}
# A link can lead to another file each time, so each of them has its own original. $1 is the status of the operation.
resolved_ended() {
  IFS= read -r resolved <"$item.resolved"
  ! is_written "$resolved" || return 0
  take_copy
  if [ -e "$item.new" ]; then
    suil_is "$resolved" || return 0
  else
    [ -f "$item.was" ] && [ ! -L "$item.was" ] && { [ "$1" = 0 ] || ! cmp -s "$item.was" "$resolved"; } &&
      keep_original "$resolved" "$item.was" || return 0
  fi
  add_written "$resolved"
  : >"$item.resolved-claimed"
}
release_resolved() {
  if [ -e "$item.resolved-claimed" ]; then
    IFS= read -r resolved <"$item.resolved"
    rm -f "$item.resolved-claimed"
  else
    is_listed && [ -e "${item%.*}.claimed" ] && resolve "$path" || return 0
  fi
  forget_original "$resolved" "$item.was"
}

# A path is suil's only if the operation has changed it. $1 is the status of the operation, which may be tried again.
original_ended() {
  IFS= read -r path <"$item.path"
  if [ "$1" != 0 ]; then
    take_copy
    ! cmp -s "$item.was" "$path" || release_path
  elif [ ! -e "$item.claimed" ]; then
    take_copy
    [ -e "$item.new" ] || keep_original "$path" "$item.was" || return 0
    ! suil_is "$path" || claim_path "$path"
  fi
}
release_path() {
  release_resolved
  [ -e "$item.claimed" ] || { is_listed && [ -e "${item%.*}.claimed" ]; } || return 0
  forget_original "$path" "$item.was"
  rm -f "$item.claimed"
}
