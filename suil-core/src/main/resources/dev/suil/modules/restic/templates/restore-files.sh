# Restores the files. They first go to a private folder on their file system, and get their owners there. Then each gets
# a hard link in its place, which needs no more room, and can be repeated.
# shellcheck shell=bash
# shellcheck disable=SC2154,SC2016 # set earlier: $id, $work, $stage; programs for awk

# Calls $1 with each mount point that gets something, as the lists write it, and with its private folder.
each_stage() {
  local mount
  columns '($1 == "new" || $1 == "replace") && !seen[$2]++ { print $2 }' "$work/plan" | sort >"$work/stages"
  while IFS= read -r mount <&3; do "$1" "$mount" "$(printf %s "${mount%/}" | to_nuls)/$stage"; done 3<"$work/stages"
}

# Prints a pattern for each folder and large file that the mount point $1 does not need.
excluded_from() {
  mount=$1 columns '
    function parent(path) { sub(/\/[^\/]*$/, "", path); return path }
    NR == FNR { if ($1 != "skip" && $2 == ENVIRON["mount"]) for (path = $8; !(path in needed); path = parent(path)) needed[path]; next }
    !($8 in needed) && parent($8) in needed && ($3 == "d" || $4 > 65536) { print $8 }' "$work/plan" "$work/plan" |
    to_nuls | sed -z 's/[[*?\\]/\\&/g; s/^/--exclude=/'
}

list_stage() { find "$1" -mindepth 1 -printf '%y %U %G /%P\0' | to_lines | sed -E 's/^(.) ([0-9]+) ([0-9]+) /\1\t0\t\2\t\3\t/'; }

# Gives the files below the current folder to the accounts that have the names of their old owners.
change_owners() {
  local owner mode
  find . -type f -perm /6000 -printf '%m %U %G %p\0' | to_lines >"$work/special"
  columns 'NR == FNR { id[$1, $2] = $3 + 0; next }
    (owner = id["passwd", $3] ":" id["group", $4]) != $3 ":" $4 { print owner, "." $5 }' "$work/accounts" "$1" >"$work/owners"
  cut -f 1 "$work/owners" | sort -u | while read -r owner; do
    columns -v owner="$owner" '$1 == owner { print $2 }' "$work/owners" | to_nuls | xargs -0r chown -h "$owner"
  done
  # chown clears these bits. A program of a missing account must not run as root.
  awk 'NR == FNR { if ($3 != "-") known[$1, $2]; next }
    ("passwd", $2) in known && ("group", $3) in known { mode = $1; sub(/^[^.]*/, ""); print mode, $0 }' "$work/accounts" "$work/special" |
    to_nuls | while IFS= read -r -d '' mode; do chmod "${mode%% *}" "${mode#* }"; done

  command -v setfacl >/dev/null || return 0
  getfacl -RPnsE . | columns 'NR == FNR { id[$1 == "passwd" ? "user" : $1, $2] = $3; next }
    /^(default:)?(user|group):[0-9]+:/ {
      count = split($0, word, ":"); key = word[count - 2] SUBSEP word[count - 1]
      if (key in id) { if (id[key] == "-") next; sub(/[0-9]+/, id[key]) }
    }
    { print }' "$work/accounts" - >"$work/acls"
  [ ! -s "$work/acls" ] || setfacl --restore="$work/acls"
}

download() {
  local folder=$1
  shift
  rm -rf "$folder"
  mkdir -m 700 "$folder"
  echo 'Signature: 8a477f597d28d172789f06886806bc55' >"$folder/CACHEDIR.TAG"
  case $(restic help restore) in *--sparse*) set -- "$@" --sparse ;; esac
  if ! restic restore "$id" --target "$folder/files" "$@" >/dev/null; then
    rm -rf "$folder"
    refuse 'restic could not fetch all files'
  fi
  list_stage "$folder/files" >"$folder/listing"
  sync -f "$folder"
}

# The marks "fetched" and "ready" save a second try the download.
fetch_files() {
  local folder=$2 key options=()
  mapfile -d '' options < <(excluded_from "$1")
  key=$({ echo "$id" "${options[@]}"; cat "$work/accounts"; } | sha256sum)
  [ "$(cat "$folder/ready" 2>/dev/null)" != "$key" ] || return 0
  [ "$(cat "$folder/fetched" 2>/dev/null)" = "$key" ] || download "$folder" "${options[@]}"
  if columns '$2 != $3 { changed = 1 } END { exit !changed }' "$work/accounts"; then
    echo "$key" >"$folder/fetched"
    # shellcheck disable=SC2010 # ls marks an ACL, also without getfacl
    command -v setfacl >/dev/null || [ "$(ls -lnqRA "$folder/files" | grep -c '^[-d].........+')" = 0 ] ||
      refuse 'some files have ACLs, and accounts have other IDs here: install the package acl, and try again'
    rm "$folder/fetched"
    (cd "$folder/files" || exit; change_owners "$folder/listing")
    sync -f "$folder"
  fi
  echo "$key" >"$folder/ready"
}

# SQLite would apply the log of the replaced database to the restored one.
remove_sqlite_logs() {
  local log
  columns '$1 != "d" { restored[$2]; if ($3 == "replace") replaced[$2] }
    END {
      split("-wal -shm -journal", end, " ")
      for (path in replaced) for (i in end) if (!((path end[i]) in restored)) print substr(path, 2) end[i]
    }' "$work/entries" | to_nuls | { xargs -0r stat --printf '%n\0' 2>/dev/null || :; } | while IFS= read -r -d '' log; do
    [ ! -f ".${log%-*}" ] || [ "$(head -c 15 ".${log%-*}" | tr -d '\0')" != 'SQLite format 3' ] || rm -f "$log"
  done
}

copy_entries() {
  local options=(--numeric-owner --acls --xattrs --xattrs-include='*' -P -f -)
  tar -c "${options[@]}" --sparse --no-recursion --null -T "$1" | tar -x "${options[@]}" -p -C /
}

place_files() (
  cd "$2/files" || exit
  # Decided again, because restic does not print a name that is not UTF-8 as it is.
  decide "$2/listing" | mount=$1 columns '($1 == "new" || $1 == "replace") && $2 == ENVIRON["mount"] { print $3, "." $8, $1 }' >"$work/entries"
  columns '$1 == "d" { print $2 }' "$work/entries" | to_nuls >"$work/folders"
  columns '$1 != "d" { print $2 }' "$work/entries" | to_nuls >"$work/files"
  copy_entries "$work/folders"
  remove_sqlite_logs
  # A subvolume takes no links from outside.
  xargs -0r cp -lP --parents --remove-destination -t / <"$work/files" 2>/dev/null || copy_entries "$work/files"
  # For the times of the folders
  copy_entries "$work/folders"
  sync -f .
)

remove_stage() { rm -rf "$2"; }
