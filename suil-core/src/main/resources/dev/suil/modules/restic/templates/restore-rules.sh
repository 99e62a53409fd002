# Finds what a restore must not touch. A rule has a kind, a reason and a path. The kinds:
#   skip    the path, with all below it      prefix  each path that starts like this
#   keys    a pattern for files of SSH keys  keep    the owner and mode of a folder
#   home    the same, if it belongs to another user than in the snapshot
# shellcheck shell=bash
# shellcheck disable=SC2154,SC2016 # set earlier: $id, $state, $dumps, $work, $json_awk; programs for awk
ledger=/var/lib/suil

rule() { to_lines | columns -v kind="$1" -v reason="$2" '$0 != "" { print kind, reason, $0 }'; }
with_targets() { xargs -0r bash -c 'printf "%s\0" "$@"; realpath -mz -- "$@"' -; }

# Prints the folder or the file in which the server $1 keeps its data, and then its other files, with a dot after a prefix.
database_paths() {
  case $1 in
    postgresql) ! command -v pg_lsclusters >/dev/null || pg_lsclusters -h | while read -r version name _; do
      perl -MPgCommon -e 'print PgCommon::cluster_data_directory(@ARGV), "\n"' "$version" "$name"
    done ;;
    mariadb) ! command -v mariadbd >/dev/null || HOME=/nonexistent my_print_defaults --mysqld | awk '
      { name = $0; sub(/=.*/, "", name); gsub(/[-_]/, "", name); value = $0; sub(/^[^=]*=/, "", value) }
      value ~ /^\// { path[name] = value }
      END {
        print "datadir" in path ? path["datadir"] : "/var/lib/mysql"
        for (name in path)
          if (name ~ /^innodb(datahomedir|loggrouphomedir|undodirectory)$/) print path[name]
          else if (name ~ /^(logbin|relaylog)$/) { sub(/[.][^.\/]*$/, "", path[name]); print path[name] "." }
      }' ;;
    redis) [ ! -e /etc/redis/redis.conf ] || awk '
      BEGIN { is["dir"] = "/var/lib/redis"; is["dbfilename"] = "dump.rdb"; is["appenddirname"] = "appendonlydir"; is["appendfilename"] = "appendonly.aof" }
      $1 in is { name = $1; sub(/^[^ ]* +/, ""); gsub(/^["\047]|["\047]$/, ""); is[name] = $0 }
      END { print is["dir"] "/" is["dbfilename"]; print is["dir"] "/" is["appenddirname"]; print is["dir"] "/" is["appendfilename"] }
      ' /etc/redis/redis.conf ;;
  esac
}

# Whether the folder $1 has the list of the ledger that belongs to its state.
has_ledger() { [ -f "$1/ledger.list" ] && [ -f "$1/state.json" ] && [ "$(tail -n 1 "$1/ledger.list")  -" = "$(sha256sum <"$1/state.json")" ]; }

# Prints "file", "link", "folder", "tree" or "edit", a path, and for an edit what tells it from others, for each entry of
# the ledger in the folder $1. A file that suil only creates, or whose mode it sets, is data.
ledger_entries() {
  { cat "$1/ledger.list" "$1/journal" 2>/dev/null || :; } | columns 'NF == 5 && $1 != "data" { print $1, $2, $3 }'
}

# The same for a snapshot that has only the state.json $1, because its backup script did not know the list. Only
# such snapshots are read this way, so it need not follow a later change of that file.
older_snapshot_entries() {
  columns -v RS='"removal":[[]"' "$json_awk"'
    NR > 1 {
      for (count = 0; count < 3; count++) word[count] = ""
      rest = $0
      for (count = 0; count < 3; count++) {
        word[count] = text(rest)
        if (!match(rest, /^([^"\\]|\\.)*","/)) break
        rest = substr(rest, RLENGTH + 1)
      }
      if (word[0] == "file") print "file", word[1], word[2]
      else if (word[0] ~ /^(line|section line|block)$/) {
        sub(/"key":".*/, ""); print "edit", word[1], word[2] (word[0] == "block" ? string($0, "left") : "")
      }
    }' "$1"
}

# Prints the files that an archive, a checkout or `sync` has put into a folder, from the lists "$@".
listed_files() {
  { cat "$@" 2>/dev/null || :; } | sed 's/\\/\\134/g; s/\t/\\011/g' | awk '
    $1 == "of" { folder = substr($0, 5); next }
    $1 != "folder" && (name = substr($0, length($1) + 3)) ~ /^\.\/[^\/]/ { print folder substr(name, 2) }'
}

managed_rules() {
  local old=$dumps/.suil list
  ledger_entries $ledger >"$work/managed"
  columns '$1 == "folder" { print $2 }' "$work/managed" | to_nuls | with_targets | rule keep -
  columns '$1 == "link" { print "skip", "managed", $2 }' "$work/managed"
  { columns '$1 == "file" || $1 == "tree" { print $2 }' "$work/managed"; } | to_nuls | with_targets | rule skip managed
  listed_files $ledger/folders/* | columns '{ print "skip", "managed", $0 }'

  # A snapshot without a ledger does not say which lines have left the data since.
  if ! has_file "$old/state.json"; then
    columns '$1 == "edit" { print $2 }' "$work/managed" | to_nuls | with_targets | rule skip edited
    return
  fi
  restic restore "$id" --target "$work/old" --include "$old" >/dev/null
  if has_ledger "$work/old$old"; then ledger_entries "$work/old$old"; else older_snapshot_entries "$work/old$old/state.json"; fi | columns '
    FILENAME != "-" { now[$0]; next }
    !($0 in now) && ($1 == "edit" || $1 == "file" && $3 == "CONTENT") { print "skip", "dropped", $2 }' "$work/managed" -
  for list in "$ledger"/folders/*; do
    listed_files "$work/old$old/folders/${list##*/}" | columns '{ print "skip", "dropped", $0 }'
  done
}

# The first rule for a path gives the reason.
write_rules() {
  local name
  has_ledger $ledger || refuse "$ledger/ledger.list is missing or outdated, so the files of suil are unknown: apply the data first"
  {
    printf '%s\0' /etc /boot /dev /proc /sys /run /bin /sbin /lib /lib32 /lib64 /var/lib/{apt,dpkg,rpm,systemd} $ledger "$state" |
      rule skip system
    for name in postgresql mariadb redis; do database_paths $name; done >"$work/databases"
    sed -n '/[.]$/p' "$work/databases" | tr '\n' '\0' | with_targets | rule prefix database
    sed '/[.]$/d' "$work/databases" | tr '\n' '\0' | with_targets | rule skip database
    # shellcheck disable=SC1091 # a file of the host
    (. /etc/restic/environment; [ ! -d "$RESTIC_REPOSITORY" ] || printf '%s\0' "$RESTIC_REPOSITORY") | with_targets | rule skip repository
    { sshd_settings || :; } | awk '$1 ~ /^authorized(keys|principals)file$/ { for (i = 2; i <= NF; i++) if ($i != "none") print $i }' |
      sed 's|^%h/||; s|[^[:alnum:]%/]|[&]|g; s|%[uU]|[^/]+|g; s|^/|^/|; s|^[^^]|/&|; s|^|keys\tkeys\t|; s|$|$|'
    getent passwd | cut -d : -f 6 | sed 'p; s|$|/.ssh|' | tr '\n' '\0' | rule home -
    managed_rules
  } >"$work/rules"
}
