# Prints what FolderListings reads. Needs enter.sh and state-read.sh. Names can have any bytes, so they are passed on
# with a NUL at their end. RawNames has their form in the lines of a list.
# shellcheck disable=SC2016 # awk and other shells expand the scripts in single quotes
# shellcheck disable=SC2030,SC2031 # suil_states runs inside suil_listing, and sees its $names
# shellcheck shell=sh
suil_names() { tr '\n' '\0' | sed "s,//n,\\n,g; s,//r,$(printf '\r'),g"; }
suil_block() { printf '%s ' "$1"; base64 | tr -d '\n'; echo; }

# Tells whether suil has a list for the folder $1, or else whether the folder is empty.
suil_filling() {
  if ! suil_is_folder "$1" || [ -z "$(find "$1" -mindepth 1 -maxdepth 1 2>/dev/null | head -c 1)" ]; then echo 'is empty'
  elif [ -f "$(files_list "$1")" ]; then echo 'is synced'
  else echo 'is '
  fi
}

# Compares the folder $1 with its source. $2 is "true" to list all that is in it. $3 has a line for each path of the
# source: "folder", "link" or the start of the digest, two spaces, and the name.
suil_listing() (
  suil_is_folder "$1" && (suil_enter "$1") 2>/dev/null || exit 0
  suil_enter "$1"
  list=$(files_list "$1")
  [ -r "$list" ] || list=/dev/null
  awk '/^[^ ]+  \.\/([^\/]|\/$|\/\/[nr])/ { print "listed " $0 }' "$list" &
  names=$(printf '%s\n' "$3" | awk '/^[^ ]+  \.\/([^\/]|\/\/[nr])/ { name = substr($0, length($1) + 3); if (!seen[name]++) print name }' - "$list")
  # Two halves are read at the same time. Each is held back until it is complete, so their lines do not mix.
  found=$(printf '%s\n' "$(suil_states 0)" | { second=$(suil_states 1); cat; printf '%s\n' "$second"; })
  wait
  printf '%s\n' "$found" &
  rest=$(printf '%s\n' "$3" = "$found" | awk '
    $0 == "=" { after = 1; next }
    { name = substr($0, length($1) + 3) }
    !after { wanted[name] = $1 ""; if ($1 == "link") print "link " name; next }
    /^[0-9a-f]+:.*\/\/$/ {
      name = substr(name, 1, length(name) - 2)
      if (/^4/ && (name in wanted) && wanted[name] != "folder") print "blocked " name
      next
    }
    NF && (name in wanted) && index($1, wanted[name]) != 1 && ++count <= 5 { changed = changed "changed " name "\n" }
    END { if (count <= 5) printf "%s", changed }')
  wait
  [ "$2" != true ] || echo . | suil_inside
  [ -n "$rest" ] || exit 0
  printf '%s\n' "$rest" | sed -n 's/^link //p' | suil_names | xargs -0 -r sh -c '
    find "$@" -prune -type l -printf "%p\0%l\0" ||
      for link do [ ! -L "$link" ] || { printf "%s\0" "$link"; readlink -n "$link"; printf "\0"; }; done' sh 2>/dev/null |
    suil_block links
  [ "$2" = true ] || printf '%s\n' "$rest" | sed -n 's/^blocked //p' | suil_inside
  printf '%s\n' "$rest" | sed -n 's/^changed //p' | while IFS= read -r name; do
    (suil_enter "$1/${name%/*}"; suil_open "${name##*/}"; { printf '%s\0' "$name"; head -c 65536 <&9; } | suil_block content) 2>/dev/null || :
  done
)

# Prints the states of every second one of $names, which end with two slashes, and then the digests of the files.
suil_states() {
  printf '%s\n' "$names" | awk -v half="$1" 'NR % 2 == half' | suil_names | xargs -0 -r sh -c '
    stat -c "%f:%u:%g:%s-%Y  %n//" "$@"
    find "$@" -prune -type f -exec sha256sum {} +' sh 2>/dev/null
}

# Lists all that is below the folders on standard input, except the private folders of stage.sh.
suil_inside() {
  while IFS= read -r folder; do
    set -- "$folder" -xdev -mindepth 1 -type d -name '.suil.????????.??????' -prune -o
    find "$@" -type d -print0 2>/dev/null | suil_block folders
    find "$@" ! -type d -print0 2>/dev/null | suil_block files
  done
}
