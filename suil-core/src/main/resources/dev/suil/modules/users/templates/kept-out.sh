# Prints each of $names whose keys sshd refuses because of a line that the host has by itself. A line that suil has
# written keeps people out on purpose. A rule that depends on the client's address may let the person in.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $names, $sshd_settings
set --
for file in /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*.conf; do
  [ ! -f "$file" ] || set -- "$@" "$file"
done
[ $# != 0 ] || exit 0
export names sshd_settings
awk -v state="${SUIL_NODE_STATE:-/var/lib/suil}" '
  function fits(words, patterns,   word, pattern, i, j) {
    gsub(/[^-A-Za-z0-9_*? ]/, "?", patterns); gsub(/\?/, ".", patterns); gsub(/\*/, ".*", patterns)
    for (i = split(patterns, pattern, " "); i; i--) for (j = split(words, word, " "); j; j--)
      if (word[j] ~ "^" pattern[i] "$") return 1
    return 0
  }
  function from_somewhere(patterns) { gsub(/@[^ ]*/, "", patterns); return patterns }
  function from_anywhere(patterns) { gsub(/[^ ]*@[^ ]*/, "", patterns); return patterns }
  function refuses(key, value) {
    if (value == "" || key in varies) return 0
    if (key == "allowusers") return !fits(user, from_somewhere(value))
    if (key == "allowgroups") return !fits(groups, value)
    if (key == "denyusers") return fits(user, from_anywhere(value))
    if (key == "denygroups") return fits(groups, value)
    if (key == "pubkeyauthentication") return value ~ /^ *no *$/
    return value !~ /\.ssh\/authorized_keys( |$)/ && is["authorizedkeyscommand"] ~ /^ *(none)?$/
  }
  function read_written(list,   row, column) {
    while ((getline row <list) > 0) if (split(row, column, "\t") == 5) {
      if (column[1] == "file") whole[column[2]]
      if (column[1] == "edit") edits[column[2]] = edits[column[2]] " " column[3] " "
    }
  }
  # The ledger has a digest of each line, and the marker of each block. Any line of a file with a block may be in it.
  function is_edit(marks, text,   command, digest) {
    if (marks == "" || text ~ /\047/) return 0
    command = "printf %s \047" text "\047 | sha256sum"; command | getline digest; close(command)
    return index(marks, " " substr(digest, 1, 16) " ") || marks ~ /[^ 0-9a-f]/
  }
  FNR == 1 { kept = by_address = 0 }
  /^(# Kept from|$)/ { kept = $0 != "" }
  { sub(/^[ \t]+/, ""); sub(/[ \t]+#.*/, ""); line = $0; sub(/=/, " "); gsub(/["\r]/, ""); key = tolower($1) }
  key == "match" { by_address = tolower($0) ~ /[ \t](address|host|localaddress|localport|rdomain)[ \t=]/ }
  key !~ /^((allow|deny)(users|groups)|pubkeyauthentication|authorizedkeysfile)$/ { next }
  by_address { varies[key] }
  key ~ /^(allow|deny)/ || $2 != "yes" && !/\.ssh\/authorized_keys([ \t]|$)/ {
    keys[++count] = key; $1 = ""; values[count] = $0; lines[count] = line; files[count] = FILENAME; foreign[count] = kept
  }
  END {
    if (count) { read_written(state "/ledger.list"); read_written(state "/journal") }
    for (i = 1; i <= count; i++) {
      if (!(files[i] in whole) && !is_edit(edits[files[i]], lines[i])) foreign[i] = 1
      if (foreign[i]) any = 1
      else if (keys[i] ~ /^allow/) varies[keys[i]]
    }
    for (n = split(any ? ENVIRON["names"] : "", name, " "); n; n--) {
      user = name[n]; groups = ""; split("", is)
      command = "id -nG " user " 2>/dev/null"; command | getline groups; close(command)
      if (groups == "") continue
      command = "sh -c \"$sshd_settings\" sh -C user=" user ",host=host.invalid,addr=192.0.2.1,laddr=192.0.2.2,lport=22"
      while ((command | getline) > 0) { key = $1; $1 = ""; is[key] = is[key] $0 }
      close(command)
      for (i = 1; i <= count; i++)
        if (foreign[i] && refuses(keys[i], is[keys[i]]) && refuses(keys[i], values[i]) && index(is[keys[i]] " ", values[i] " ")) {
          print user " cannot log in: " files[i] " has " lines[i]
        }
    }
  }' "$@" | suil_refuse
