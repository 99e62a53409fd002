# Tells the files that suil put into the current folder from all others. Needs enter.sh. See OwnFiles.
# shellcheck disable=SC2030,SC2031 # suil_take_here runs in the subshell that sets $suil_group
# shellcheck shell=sh

# Lists everything below the current folder. Regular files have the kind "file", and get their digest later.
suil_entries() { suil_entries_of .; }
suil_entries_of() {
  find "$@" -xdev -mindepth 1 -name "*[$(printf '\n\r')]*" -prune -exec echo 'odd  ?' ';' \
    -o -type f -exec printf 'file  %s\n' {} + -o -type d -exec printf 'folder  %s\n' {} + \
    -o -type l -exec stat -c 'link-%s-%Y  %n' {} + -o -exec printf 'special  %s\n' {} + || echo 'odd  ?'
} 2>/dev/null

# Copies a list, with digests for the files that the list $1 names, or for all files. sha256sum escapes backslashes.
suil_digested() {
  suil_hash="${suil_prelude:-}tr '\\n' '\\0' | xargs -0 sha256sum 2>/dev/null | sed '/^[\\]/{s/^.//;s/[\\]\\(.\\)/\\1/g;}'" awk -v some="${1:+1}" '
    { name = substr($0, length($1) + 3) }
    FILENAME == ARGV[1] { listed[name]; next }
    $1 == "file" && name ~ /^\.\/\.git\// && name !~ /^\.\/\.git\/(packed-refs|refs\/(heads|tags|stash))/ { $0 = "git  " name }
    $1 == "file" && (!some || name in listed) { print name | ENVIRON["suil_hash"]; next }
    { rest[count++] = $0 }
    END { close(ENVIRON["suil_hash"]); for (i = 0; i < count; i++) print rest[i] }' "${1:-/dev/null}" -
}

# Prints the lines of a list that are "own" or that are "others" ($1), by the list $2 of what suil wrote. Without $3, a
# file that has no digest is another one.
suil_select() {
  awk -v wanted="$1" -v by_name="${3:-}" '
    { name = substr($0, length($1) + 3) }
    FILENAME == ARGV[1] { if ($1 != "odd") wrote[name] = $1 ""; next }
    {
      own = (name in wrote) && (wrote[name] == $1 || by_name && $1 == "file")
      own = own || ("./.git/HEAD" in wrote) && ($1 == "git" || $1 == "folder" && name ~ /^\.\/\.git\//)
      if (own == (wanted == "own")) print
    }' "$2" -
}

# Prints the lines of a list that are "others" by all lists of a folder. $1 is its plain list, and $2 is the $3 of
# suil_select. Without that, the files that a list names get their digests.
suil_unlisted() { suil_unlisted_in "${2:-}" "$1" "$1"-????????????; }
suil_unlisted_in() {
  suil_by=$1 suil_in=${2:-}
  [ -n "$suil_in" ] || { cat; return; }
  shift 2
  if [ ! -f "$suil_in" ]; then suil_unlisted_in "$suil_by" "$@"
  elif [ -n "$suil_by" ]; then suil_select others "$suil_in" by_name | suil_unlisted_in by_name "$@"
  else suil_digested "$suil_in" | suil_select others "$suil_in" | suil_unlisted_in '' "$@"
  fi
}

# Removes the files of a list, and those of its folders that are then empty. The longest paths go first.
suil_take_back() {
  awk '{
    name = folder = substr($0, length($1) + 3)
    sub("/[^/]*$", "", folder)
    if (name ~ /^\.\//) print 100000 + length(folder), ($1 != "folder") folder "//" substr(name, length(folder) + 2)
  }' | sort -r | {
    set --
    suil_group=
    while IFS= read -r line; do
      line=${line#* }
      if [ "${line%//*}" != "$suil_group" ] || [ $# -ge 500 ]; then
        suil_take_here "$@" || exit 1
        set --
      fi
      suil_group=${line%//*}
      set -- "$@" "./${line##*/}"
    done
    suil_take_here "$@"
  }
}
suil_take_here() (
  at=${PWD%/}${suil_group#?.}
  # Another user can have replaced a folder with a link.
  [ $# != 0 ] && suil_cd "${suil_group#?}" && [ "$PWD" = "$at" ] || exit 0
  case $suil_group in 1*) rm -f -- "$@" ;; *) rmdir -- "$@" 2>/dev/null || : ;; esac
)
