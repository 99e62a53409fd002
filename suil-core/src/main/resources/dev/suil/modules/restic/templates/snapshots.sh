# Makes a snapshot, and keeps the incomplete ones apart.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $node, $state, $dumps, $work

# Backs up "$@", and adds to $failed what the new snapshot lacks.
make_snapshot() {
  restic snapshots --host "$node" --compact >"$work/before"
  set -- "$@" --exclude "!$dumps"
  [ -z "$failed" ] || set -- "$@" --tag incomplete
  known=$failed
  { { backup "$dumps" "$@" 2>&1 >&3 && echo 0 >"$work/status" || echo $? >"$work/status"; } | tee "$work/errors" >&2; } 3>&1
  read -r status <"$work/status"
  case $status in
    0) ;;
    # restic has saved a snapshot without some files. Those that were deleted meanwhile are no loss.
    3)
      gone=': no such file or directory$'
      if ! grep -q "$gone" "$work/errors" || grep '^error' "$work/errors" | grep -qv "$gone"; then
        failed="$failed (files that could not be read)"
      fi
      ;;
    *) exit "$status" ;;
  esac

  restic snapshots --host "$node" --compact >"$work/after"
  for id in $(ids <"$work/after" | grep -vxF "$(ids <"$work/before")"); do
    # An option such as --exclude-larger-than can leave out a dump, and before restic 0.13 a pattern can too.
    saved=$(restic ls "$id" "$dumps")
    for file in "$dumps"/*; do
      case $saved$newline in *"$newline$file$newline"*) ;; *) [ ! -e "$file" ] || failed="$failed ${file##*/} (excluded)" ;; esac
    done
    [ "$known" ] || [ -z "$failed" ] || echo "$id" >>"$state/untagged"
  done
}

# A tag needs the repository for itself, so it can fail. The next run then tries again, before it removes anything.
tag_incomplete() {
  [ -e "$state/untagged" ] || return 0
  for id in $(ids <"$work/after" | grep -xFf "$state/untagged"); do
    restic tag --add incomplete "$id" || return
  done
  rm "$state/untagged"
}

# An incomplete snapshot never takes the place of a complete one. It may be the only one of its day, so it is kept
# for as long as a complete one would be.
remove_old_snapshots() {
  incomplete=$(restic snapshots --host "$node" --tag incomplete --compact)
  incomplete=$(echo "$incomplete" | ids)
  if [ -z "$incomplete" ]; then
    forget --group-by host --prune
    return
  fi
  old=$(forget --group-by host --dry-run --compact | removed_ids | grep -xF "$incomplete") || :
  # shellcheck disable=SC2086 # a list of IDs
  [ -z "$old" ] || restic forget --prune $old
  forget --group-by host,tags --prune
}
