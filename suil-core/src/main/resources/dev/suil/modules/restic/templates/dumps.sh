# Runs and tries the dumps. `each_dump` calls `dump NAME COMMAND` for each.
# shellcheck shell=sh
# shellcheck disable=SC2154,SC2317 # set earlier: $node, $state, $dumps, $secret_dumps; each_dump calls dump

# Has a file for each dump that has not worked yet: empty, or with a warning if its try proved nothing.
unproved=$state/unproved

# A command may have a password, so bash does not get it as an argument.
# shellcheck disable=SC2016 # for bash
from_environment='export -n SUIL_DUMP; eval "$SUIL_DUMP"'

run_dumps() {
  dump() {
    if SUIL_DUMP=$2 bash -o pipefail -c "$from_environment" >"$dumps/$1"; then
      rm -f "$unproved/$1"
    else
      rm "$dumps/$1"
      failed="$failed $1"
    fi
  }
  each_dump
  [ "$failed" ] || rm -f "$unproved/.saved"
}

# Marks the dumps that the installed script does not have in the same form.
mark_new_dumps() {
  installed=$(cat /usr/local/sbin/restic-backup 2>/dev/null) || :
  mkdir -p "$unproved.new" "$unproved"
  # A host that replaces a lost one has no data to dump until the restore.
  [ "$installed" ] || restic ls --no-lock --host "$node" latest "$dumps" >"$unproved.new/.saved" 2>/dev/null || :
  dump() {
    quoted=$(printf '%s' "$2" | sed "s/'/'\\\\''/g"; echo "'")
    case $installed in
      *"$newline""dump $1 $2$newline"* | *"$newline""dump $1 '$quoted$newline"*)
        [ ! -e "$unproved/$1" ] || cp "$unproved/$1" "$unproved.new" ;;
      *) : >"$unproved.new/$1" ;;
    esac
  }
  each_dump
  rm -r "$unproved"
  mv "$unproved.new" "$unproved"
}

# A dump has shown that it can log in and read once it ends well, has printed 32 MiB, or is still printing after 15 seconds.
try_dump() {
  enough=33554432
  # The stdbuf of uutils can lack its library.
  unbuffered() { if stdbuf -o0 true 2>/dev/null; then timeout 17 stdbuf -o0 "$@"; else timeout 17 "$@"; fi; }
  size=$({
    status=0
    SUIL_DUMP=$2 timeout -k 1 15 bash -o pipefail -c "$from_environment" </dev/null 2>"$work/$1.errors" || status=$?
    echo "$status" >"$work/$1.status"
  } 2>/dev/null | unbuffered head -c "$enough" | wc -c)
  read -r status <"$work/$1.status"
  case $status:$size in
    124:0 | 137:0) echo "restic.dumps.$1 printed nothing in 15 seconds" >"$unproved/$1" ;;
    0:0) echo "restic.dumps.$1 printed nothing, and the backup has only what it prints" >"$unproved/$1" ;;
    0:* | 124:* | 137:* | *:"$enough") rm -f "$unproved/$1" ;;
    *)
      reason=$(grep . "$work/$1.errors" | tail -n 3 | paste -sd ' ')
      case $secret_dumps in *" $1 "*) reason='its command is a secret, so run restic-backup on the host to see why' ;; esac
      reason="restic.dumps.$1 ends with status $status${reason:+: $reason}"
      if grep -qsxF "$dumps/$1" "$unproved/.saved"; then
        printf '%s\n' "$reason; its data may need a restore" >"$unproved/$1"
      else
        printf '%s\n' "$reason" >"$work/$1.failed"
      fi
      ;;
  esac
}

# Tries the marked dumps, or the one with the name $1, and prints why they fail.
try_dumps() {
  only=$1
  work=$(mktemp -d)
  trap 'rm -r "$work"' EXIT
  mkdir -p "$unproved"
  dump() {
    [ "$1" != "$only" ] || : >"$unproved/$1"
    if [ "$1" = "${only:-$1}" ] && [ -e "$unproved/$1" ] && [ ! -s "$unproved/$1" ]; then try_dump "$@" & fi
  }
  each_dump
  wait
  ! cat "$work"/*.failed 2>/dev/null
}
