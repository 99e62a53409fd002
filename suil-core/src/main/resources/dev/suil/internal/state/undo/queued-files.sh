# A part of undo.sh: copies the files of one operation with one command for each folder. Those of a folder are a run.
# A line of the queue has the number of the item, that of its run, whether it may be an original, and its path.
# The copy stays in the folder of its run until the item needs it as $item.was.
# shellcheck disable=SC2154,SC2034 # undo.sh has the variables
# shellcheck shell=sh

# A queue pays off if the calls $1 are for four entries or more.
open_queue() {
  has_many='' queued='' runs='' run_names='' may_be_original=no
  case $1 in *'entry '*'entry '*'entry '*'entry '*) has_many=yes ;; esac
}

# Fails if the path $1 of the current item must be copied at once.
queue_file() {
  [ -n "$has_many" ] && [ -f "$1" ] && [ ! -L "$1" ] || return 1
  case $1 in *"$nl"*) return 1 ;; esac
  case $run_names in *"/${1##*/}/"*) run_names='' ;; esac
  if [ -z "$run_names" ] || [ "${1%/*}" != "$run_folder" ]; then
    run=$item_count run_folder=${1%/*} run_names=/ runs="$runs $item_count"
  fi
  run_names=$run_names${1##*/}/ queued=$item
  printf '%s\n' "$item_count $run $may_be_original $1." >>"$undo/$operation.queue"
  printf '%s\n' "$1" >>"$undo/$operation.queued"
}
next_queued() {
  read -r number run may_be_original path || return 1
  path=${path%.} item=$undo/$operation.$number copies=$undo/$operation.$run.copies
}

# Calls $1 for each run, with $run_folder and $run_copies set, and with the names of its files that $2 accepts.
each_run() {
  action=$1 accepts=$2 run_copies=''
  set --
  while next_queued; do
    if [ "$copies" != "$run_copies" ]; then
      [ $# = 0 ] || "$action" "$@"
      run_copies=$copies run_folder=${path%/*}
      set --
    fi
    ! "$accepts" || set -- "$@" "./${path##*/}"
  done <"$undo/$operation.queue"
  [ $# = 0 ] || "$action" "$@"
}
copy_run() {
  (suil_enter "${run_folder:-/}"; ulimit -f 131072; exec cp -a -- "$@" "$run_copies/") || rm -rf "$run_copies"
}
is_foreign() {
  [ "$may_be_original" = yes ] && [ -f "$copies/${path##*/}" ] && [ ! -L "$copies/${path##*/}" ] || return 1
  case $written in *"$nl$path$nl"*) return 1 ;; esac
}
lacks_original() { is_foreign && [ ! -e "$state/originals$path" ]; }
keep_run() {
  [ -d "$state/originals$run_folder" ] || (umask 077; exec mkdir -p "$state/originals$run_folder") || return 0
  (cd "$run_copies" && exec ln -- "$@" "$state/originals$run_folder/")
}

copy_queued() {
  [ -n "$runs" ] || return 0
  set --
  for run in $runs; do set -- "$@" "$undo/$operation.$run.copies"; done
  mkdir "$@"
  each_run copy_run true
  written=$nl$(grep -sxF -f "$undo/$operation.queued" "$state/originals.list")$nl
  each_run keep_run lacks_original
  while next_queued; do
    if suil_is "$copies/${path##*/}" && printf '%s\n' "$copies/${path##*/}" >"$item.copy"; then
      [ -s "$copies/${path##*/}" ] || true >"$item.empty"
      if is_foreign && [ -e "$state/originals$path" ]; then claim_original "$path"; fi
    else
      # One file of its run may be too large.
      (copy "$path") || rm -rf "$item.was"
      [ "$may_be_original" = no ] || take_original "$path"
    fi
  done <"$undo/$operation.queue"
}

# Makes $item.was, if the item was queued.
take_copy() {
  [ ! -e "$item.copy" ] || suil_is "$item.was" || { IFS= read -r copy <"$item.copy" && mv -- "$copy" "$item.was"; } || :
}
