# Decides what becomes of each entry of the snapshot, and shows it.
# shellcheck shell=bash
# shellcheck disable=SC2154,SC2016 # set earlier: $id, $dumps, $work, $stage; programs for awk

# Reads a listing with each folder before its entries. Prints the action, the mount point, the type, size, user ID and
# group ID, a detail, and the path. The actions:
#   new, replace  restore it; the detail of a replaced file is its device and inode
#   keep          a folder that stays as it is, although it gets files
#   skip          the detail is the reason; the entries below it are not printed
decide() {
  cut -f 5 "$1" | to_nuls | { xargs -0r stat --printf '%f %u %d:%i %n\0' 2>/dev/null || :; } | to_lines >"$work/here"
  # Only root may lead a folder to another place.
  columns 'FILENAME != ARGV[2] { if ($1 == "d") folder[$5]; next }
    /^a... 0 / { sub(/^[^\/]*/, ""); if ($0 in folder) print }' "$1" "$work/here" | to_nuls | while IFS= read -r -d '' link; do
    [ ! -d "$link" ] || { printf '%s\0' "$link"; realpath -z -- "$link"; } | to_lines | paste -s
  done >"$work/links"
  findmnt -rno TARGET | while read -r mount; do printf '%b\0' "$mount"; done | to_lines >"$work/mounts"

  columns -v dumps="$dumps" -v stage="$stage" '
    function parent(path) { sub(/\/[^\/]*$/, "", path); return path }
    function mount_of(path) { while (path != "" && !(path in mounts)) path = parent(path); return path == "" ? "/" : path }
    function rule_for(path,   other) {
      if (path in skip) return skip[path]
      if (path ~ /^\/usr\/[^\/]*$/ && path != "/usr/local") return "system"
      if (path ~ /\/(authorized_(keys|principals)[^\/]*|[.](rhosts|shosts|k5login))$/) return "keys"
      if (path ~ /\/PG_[0-9]+_[0-9]+$/) return "database"
      for (other in keys) if (path ~ other) return "keys"
      for (other in prefix) if (index(path, other) == 1) return prefix[other]
      return ""
    }
    FILENAME ~ /\/options$/ {
      if ($1 == "skip") unwanted[$3]; else for (wanted[path = $3]; (path = parent(path)) != "";) above[path]
      next
    }
    FILENAME ~ /\/rules$/ {
      if ($1 == "skip") { if (!($3 in skip)) skip[$3] = $2 }
      else if ($1 == "prefix") prefix[$3] = $2
      else if ($1 == "keys") keys[$3]
      else if ($1 == "home") home[$3]
      else kept[$3]
      next
    }
    FILENAME ~ /\/here$/ { split($0, word, " "); sub(/^[^\/]*/, ""); here[$0] = substr(word[1], 1, 1) " " word[2] " " word[3]; next }
    FILENAME ~ /\/links$/ { link[$1] = $2; next }
    FILENAME ~ /\/mounts$/ { mounts[$0]; next }
    FILENAME ~ /\/accounts$/ { if ($1 == "passwd") owner[$2] = $3; next }
    {
      path = $5; up = parent(path); name = substr(path, length(up) + 2)
      place = path in link ? link[path] : real[up] "/" name
      split(path in here ? here[path] : "- - -", is, " ")
      folder = is[1] == 4 || path in link
      if (path in unwanted) reason = "option"
      else if (path in wanted) reason = ""
      else if (up in skipped) reason = "below"
      else if (path == dumps || name == stage) reason = "unlisted"
      else reason = rule_for(place)
      if (!reason && !(path in wanted) && place != path && !(path in link)) reason = rule_for(path)
      if (!reason && folder && $1 != "d") reason = "folder"

      mount = $1 == "d" || !(up in mounted) ? mount_of(place) : mounted[up]
      if ($1 == "d") { real[path] = place; mounted[path] = mount; if (reason) skipped[path] }
      if (reason && path in above && !folder) reason = ""
      if (reason == "below") next
      if (reason) action = "skip"
      else if (folder && (path in link || place in kept || path in home && is[2] != 0 && is[2] != owner[$3])) action = "keep"
      else action = path in here ? "replace" : "new"
      print action, mount, $1, $2, $3, $4, reason ? reason : is[3], path
    }' "$work"/{options,rules,here,links,mounts,accounts} "$1"
}

show_skipped() {
  local reason text
  while read -r reason text; do
    columns -v reason="$reason" -v text="$text" '$1 == "skip" && $7 == reason { if (!count++) print "\n" text ":"; print "  " $8 }' "$work/plan"
  done <<'END'
managed Skipped, because suil manages them
edited Skipped, because suil edits them, and they may have lines that have left the data since
dropped Skipped, because they have content that has left the data since
system Skipped, because they belong to the system
keys Skipped, because they may give access that has ended since
database Skipped, because they are files of a database server
repository Skipped, because it is the repository
folder Skipped, because this host has a folder there
option Skipped by --skip
END
  echo 'To restore one of these anyway, add --include PATH.'
}

show_files() {
  columns '
    FILENAME != ARGV[2] { if ($3 == "-") missing[$1, $2] = ($1 == "passwd" ? "user " : "group ") $4; next }
    $1 == "skip" || $1 == "keep" { next }
    { count["passwd", $5]++; count["group", $6]++ }
    END { for (key in missing) if (key in count) printf "  %s: %d files and folders\n", missing[key], count[key] }' "$work/accounts" "$work/plan" |
    sort -r | sed '1i\\nThese accounts are not on this host, so root gets their files. To change that, create them first:'
  printf '\nFiles to restore:\n'
  columns '$3 != "d" && $1 != "skip" {
      match($8, /^(\/(usr|var|var\/lib))?\/[^\/]*/); top = substr($8, 1, RLENGTH)
      count[top]++; size[top] += $4
    }
    END { for (top in count) printf "  %s: %d file%s, %.1f MiB\n", top, count[top], (count[top] > 1 ? "s" : ""), size[top] / 1048576 }' "$work/plan" | sort | grep . || echo '  none'
  columns '$1 == "replace" && $3 != "d" { if (!count++) print "\nFiles of this host that are replaced:"; if (count <= 20) print "  " $8 }
    END { if (count > 20) print "  and " count - 20 " more" }' "$work/plan"
}

# Reads the bytes that are needed and a path, for the databases. Fails if a file system lacks room for all of the restore.
check_space() {
  local bytes path mount free used short=''
  {
    while read -r bytes path; do
      while [ ! -e "$path" ]; do path=$(dirname "$path"); done
      printf '%s\t%s\n' "$bytes" "$(stat -Lc %m "$(realpath "$path")")"
    done
    columns '$1 == "new" || $1 == "replace" { printf "%.0f\t%s\n", int($4 / 4096 + 0.999) * 4096, $2 }' "$work/plan"
  } | columns '{ sum[$2] += $1 } END { for (mount in sum) printf "%.0f\t%s\n", sum[mount], mount }' >"$work/needs"
  while read -r bytes mount; do
    mount=$(printf %s "$mount" | to_nuls)
    free=$(df -B1 --output=avail -- "$mount" | tail -n 1)
    used=$(du -sB1 -- "$mount/$stage" 2>/dev/null | cut -f 1) || used=0
    [ "$bytes" -le $((free + used)) ] ||
      short+="$mount needs $(numfmt --to=iec "$bytes") and has $(numfmt --to=iec $((free + used))) free; "
  done <"$work/needs"
  [ -z "$short" ] || refuse "${short}make room, or leave something out with --skip. If the data needs less, add --ignore-space"
}

# Writes the services that write to a file that is replaced to $work/units. They would go on writing to the old one.
find_writers() {
  local pid path unit own
  own=$(unit_of $$)
  { find /proc/[0-9]*/fd -mindepth 1 -perm -u+w -print0 | xargs -0r stat -Lc $'%d:%i\t%n' || :; } 2>/dev/null |
    columns 'FILENAME != "-" { if ($1 == "replace" && $3 != "d") file[$7] = $8; next }
      $1 in file { split($2, word, "/"); if (!seen[word[3]]++) print word[3], file[$1] }' "$work/plan" - >"$work/writers"
  while read -r pid path; do
    unit=$(unit_of "$pid")
    case $unit in
      '' | "$own" | ssh*.service | cron.service | systemd-*)
        [ ! -e "/proc/$pid" ] || refuse "the process $pid ($(cat "/proc/$pid/comm")) writes to $path: stop it, or add --skip $path" ;;
      *) echo "$unit" ;;
    esac
  done <"$work/writers" >"$work/units"
  sort -u "$work/units" | sed 's/^/  /; 1i\\nServices that write to these files, and stop for the restore:'
}
unit_of() { sed -n 's|^0::.*/system\.slice/\([^/]*\.slice/\)*\([^/]*\.service\).*|\2|p' "/proc/$1/cgroup" 2>/dev/null || :; }
