# Finds the files that earlier archives left in the current folder. Needs own-files.sh.
# The folder's list has a second line for each of them, "KIND  .//NAME", with its kind when the last archive was
# unpacked. The line "DIGEST-TIME  .//" has the digest of that archive's stamp. Older releases ignore these lines.
# shellcheck shell=sh

# Sets $list to the list of the archive that has the stamp $2 in the folder $1. The functions below are then about it.
suil_choose_list() {
  suil_plain=$(files_list "$1") suil_stamp=$2
  list=$suil_plain${2#.suil-archive}
}

# Prints the lines of a list, without the names that the other archives in the current folder have.
suil_unshared() {
  set --
  for other in .suil-archive .suil-archive-????????????; do
    theirs=$suil_plain${other#.suil-archive}
    [ "$other" = "$suil_stamp" ] || [ ! -f "$other" ] || [ ! -f "$theirs" ] || set -- "$@" "$theirs"
  done
  awk '{ name = substr($0, length($1) + 3) } !input { theirs[name]; next } !(name in theirs)' "$@" input=1 -
}

# Prints the time at which the list $1 was marked. Fails unless that was for the archive that the folder has now.
suil_marked_at() {
  [ -f "$suil_stamp" ] && [ ! -L "$suil_stamp" ] && stamp=$(sha256sum <"$suil_stamp") &&
    marker=$(grep "^${stamp%% *}-[0-9]*  \\.//\$" "$1") && marker=${marker#*-} && echo "${marker%% *}"
}

# Lists the marked entries of the list $1 as they are now. Files that are untouched since the time $2 are not read.
# What lies behind a link, or in the folder of another archive or checkout, is left out. With $3, all entries count as marked.
suil_marked() {
  [ -n "${3:-}" ] || grep -q '^[^ ]*  \.//.' "$1" || return 0
  {
    awk -v all="${3:-}" '
      { name = substr($0, length($1) + 3) }
      name ~ /^\.\/\/./ { print "." substr(name, 3); next }
      $1 == "folder" { print name; print name "/.suil-archive"; print name "/.git"; next }
      all && name ~ /^\.\/[^\/]/ { print name }' "$1" | tr '\n' '\0' | xargs -0 stat -c '%f:%Z:%s-%Y  %n' 2>/dev/null || :
    # The stamps of a shared folder count as the plain one.
    sed -n 's/^folder  //p' "$1" | while IFS= read -r inner; do
      for other in "$inner"/.suil-archive-????????????; do [ ! -f "$other" ] || printf 'stamp  %s/.suil-archive\n' "$inner"; done
    done
  } | awk -v since="$2" -v all="${3:-}" '
    function foreign(path) { return (path in now) && !(path in listed) }
    { name = substr($0, length($1) + 3) }
    FILENAME != ARGV[1] { now[name] = $1; next }
    name ~ /^\.\/\/./ { marked["." substr(name, 3)] = $1; next }
    { listed[name] }
    all && name ~ /^\.\/[^\/]/ && !(name in marked) { marked[name] = $1 }
    END {
      for (name in marked) {
        here = (name in now)
        for (up = name; sub("/[^/]*$", "", up) && up != ".";)
          if (now[up] !~ /^4/ || foreign(up "/.suil-archive") || foreign(up "/.git")) here = 0
        if (!here || split(now[name], is, ":") < 3) continue
        if (is[1] ~ /^8/) kind = is[2] + 0 < since + 0 ? marked[name] : "file"
        else kind = is[1] ~ /^4/ ? "folder" : is[1] ~ /^a/ ? "link-" is[3] : "special"
        print kind "  " name
      }
    }' "$1" - | suil_digested "$1"
}

# Prints the entries of the list $1 that the list $2 lacks, each as $3 and its name without the first dot.
suil_dropped() {
  awk -v mark="$3" '
    { name = substr($0, length($1) + 3) }
    FILENAME == ARGV[1] { wrote[name]; next }
    name ~ /^\.\/[^\/]/ && name !~ /^\.\/\.git(\/|$)/ && !(name in wrote) { print mark substr(name, 2) }' "$2" "$1"
}

# Prints the folder's list after an archive has written the list $2 over the list $1. $3 is a temporary file.
suil_mark_old() {
  marked_at=$(date +%s)
  { grep -v '^[^ ]*  \.//' "$1"; cat "$2"; suil_dropped "$1" "$2" 'file  ./'; } >"$3"
  suil_marked "$3" 0 | awk '
    { name = substr($0, length($1) + 3) }
    FILENAME == ARGV[1] { line[name] = $0; if (name ~ /^\.\/\.git(\/|$)/) print; next }
    { print line[name]; print $1 "  ./" substr(name, 2) }' "$1" -
  cat "$2"
  sed -n "s|^\\([^ ]*\\)  \\./\\$suil_stamp\$|\\1-$marked_at  .//|p" "$2"
}

# Copies lines that end in a name, and puts $2 before those in a top-level entry that the last archive lacks by the list $1.
suil_apart() {
  awk -v mark="$2" '
    FILENAME == ARGV[1] { name = substr($0, length($1) + 3); if (name ~ /^\.\/\/[^\/]+$/) old[substr(name, 4)]; next }
    { split($0, part, "/"); print (part[2] in old ? mark : "") $0 }' "$1" -
}

# `suil_old_files FOLDER STAMP EXACT` and `suil_all_files` print what OldFiles reads. They need state-read.sh.
suil_old_files() (
  [ "$2" = .suil-archive ] || [ -f "$1/$2" ] || exit 0
  suil_choose_list "$1" "$2"
  [ -r "$list" ] && suil_is_folder "$1" || exit 0
  [ "$3" = true ] || grep -q '^[^ ]*  \.//.' "$list" || exit 0
  suil_enter "$1"
  since=$(suil_marked_at "$list") || exit 1
  [ "$3" != true ] || since=0
  suil_removable "$since" | suil_apart "$list" +
)
suil_all_files() (
  suil_choose_list "$1" "$2"
  [ -r "$list" ] && suil_is_folder "$1" || exit 1
  suil_enter "$1"
  if [ "$3" = true ]; then suil_removable 0 all; else suil_removable 99999999999 all; fi
)
suil_removable() { suil_marked "$list" "$@" | suil_select own "$list" | suil_unshared | sed -n '/^folder /!s/^[^ ]*  \.//p'; }
