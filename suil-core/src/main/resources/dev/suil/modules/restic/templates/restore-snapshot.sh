# Chooses the snapshot, and reads its files, its dumps and the accounts of the host that made it.
# shellcheck shell=bash
# shellcheck disable=SC2154,SC2016 # set earlier: $node, $state, $dumps, $work, $json_awk; programs for awk

# Prints the start in seconds, the ID, and "complete" or "incomplete" of each snapshot, the newest last.
snapshots() {
  restic snapshots --json "$@" | awk -v RS='[{]"time":"' "$json_awk"'
    NR > 1 { print text($0), string($0, "short_id"), /"tags":\[[^]]*"incomplete"/ ? "incomplete" : "complete" }' >"$work/found" || return
  cut -d ' ' -f 1 "$work/found" | date -f - +%s.%N | paste -d ' ' - <(cut -d ' ' -f 2- "$work/found") | sort -n
}

# Sets $id, from the argument $1 if there is one.
choose_snapshot() {
  local wanted=$1 list time kind born before newest
  [ "$wanted" ] || [ ! -e "$state/restore/snapshot" ] || read -r wanted <"$state/restore/snapshot"
  if [ "${wanted:-latest}" != latest ]; then
    list=$(snapshots "$wanted")
    [ "$list" ] || refuse "the repository has no snapshot $wanted: 'restic-backup snapshots' lists them"
  else
    list=$(snapshots --host "$node" --path "$dumps")
    newest=$(tail -n 1 <<<"$list" | cut -d ' ' -f 2)
    list=$(grep ' complete$' <<<"$list") ||
      refuse "the repository has no complete snapshot of $node: give an ID that 'restic-backup snapshots' lists"
  fi
  read -r time id kind < <(tail -n 1 <<<"$list")

  # The timer of a new host may have made a snapshot of the empty host.
  born=$(stat -c %W /etc/restic)
  before=$(awk -v born="$born" '$1 < born { id = $2 } END { print id }' <<<"$list")
  if [ -z "$wanted" ] && [ "${before:-$id}" != "$id" ] && [ ! -e "$state/restored" ]; then
    refuse "this host made the newest snapshot, $id. The last one of the host before it is $before: give one of these IDs"
  fi
  echo "Snapshot $id of $(date -d "@$time" '+%F %T %Z')"
  [ "$kind" = complete ] || echo 'It has the tag incomplete: a dump or some files are missing.'
  [ "${newest:-$id}" = "$id" ] || echo "The newer snapshot $newest is incomplete. To restore that one, give its ID."
}

# Writes $work/listing with the type, size, user ID, group ID and path of each entry, and $work/names with the names of
# the IDs. Unlike `restic ls`, `restic find` prints those.
read_snapshot() {
  restic find --json --snapshot "$id" '*' | columns -v RS='[{]"path":"' -v names="$work/names" "$json_awk"'
    NR > 1 {
      folder = string($0, "type") == "dir"; links = folder ? 1 : number($0, "links") + 0
      print folder ? "d" : "f", sprintf("%.0f", number($0, "size") / (links ? links : 1)), number($0, "uid"), number($0, "gid"), text($0)
      name["passwd\t" number($0, "uid")] = string($0, "user"); name["group\t" number($0, "gid")] = string($0, "group")
    }
    END { for (key in name) print key, name[key] >names }' >"$work/listing"
  [ -s "$work/listing" ] || refuse "the snapshot $id is empty"
}

has_file() { path=$1 columns '$1 == "f" && $5 == ENVIRON["path"] { found = 1 } END { exit !found }' "$work/listing"; }

# Writes $work/accounts with "passwd" or "group", the old ID, the ID on this host or "-", and the name.
match_accounts() {
  local table old name new
  # An account that owns no file can still be in an ACL.
  for table in passwd group; do
    ! has_file "/etc/$table" || restic dump "$id" "/etc/$table" | awk -F : -v table="$table" '$3 ~ /^[0-9]+$/ { print table "\t" $3 "\t" $1 }'
  done | columns '!seen[$1, $2]++' "$work/names" - | sort | while IFS=$'\t' read -r table old name; do
    if [ "$old" = 0 ]; then
      new=0
    elif [ "$name" ]; then
      new=$(getent "$table" -- "$name" | cut -d : -f 3) || new=-
    else
      # An ID without a name, as in a volume of a container, stays unless an account has it here.
      getent "$table" "$old" >/dev/null && new=- || new=$old
    fi
    printf '%s\t%s\t%s\t%s\n' "$table" "$old" "$new" "${name:-$old}"
  done >"$work/accounts"
}

# Prints the name and size of each dump.
list_dumps() {
  columns -v folder="$dumps/" '$1 == "f" && index($5, folder) == 1 && (name = substr($5, length(folder) + 1)) ~ /^[^.\/][^\/]*$/ {
    print name, $2
  }' "$work/listing"
}
