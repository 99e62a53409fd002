# After suil/wrote.sh and os-login.sh: finds the lines of the host's own sshd_config that the data does not speak of.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $os_login_sections; $declared has a line for each KEYWORD or KEYWORD/MATCH, and $drop has keywords
main=/etc/ssh/sshd_config
is_taken_over() { suil_wrote $main; }

# Like `lines`, it replaces the shell that calls it.
# The record counts, so that a later change by hand is undone. Without it, "# Kept from" marks the kept lines in the file.
found() {
  if [ -e $main.kept ]; then exec cat $main.kept
  elif is_taken_over; then exec sed -n '/^# The first value wins/{n;p;}; /^# Kept from/,/^$/p' $main
  elif [ -e $main ]; then exec cat $main
  fi
}

# Filters a configuration. $1 is json, kept or replaced.
lines() {
  record=
  [ ! -e $main.kept ] || record=1
  export declared drop
  exec awk -v show="$1" -v record=$record "$os_login_sections"'
    function keyword(text,   word) {
      split(tolower(text), word, /[ \t=]+/)
      if (word[1] ~ /^(challengeresponse|skey)authentication$/) return "kbdinteractiveauthentication"
      return word[1] == "subsystem" && word[2] != "" ? word[1] " " word[2] : word[1]
    }
    function add(part, text) {
      gsub(/[\\"]/, "\\\\&", text)
      json[part] = json[part] (json[part] == "" ? "" : ",") "\"" text "\""
    }
    function note(list, text) {
      if (last[list] != headers) add(list, header)
      last[list] = headers
      add(list, (block == "" ? "" : "    ") text)
    }
    BEGIN {
      for (n = split(tolower(ENVIRON["declared"]), all, "\n"); n; n--) declared[all[n] ~ /\// && all[n] !~ /^subsystem / ? all[n] : keyword(all[n])]
      for (n = split(ENVIRON["drop"], all); n; n--) dropped[keyword(all[n])]
      part = "before"
      limits = "^((allow|deny)(users|groups)|forcecommand|chrootdirectory|revokedkeys|permit(open|listen)|listenaddress)$"
    }
    function sort_line() {
      waited = sub(/^ *# replaced by the data: /, "")
      gsub(/[\t\r\f]/, " "); gsub(/^ +| +$/, ""); key = keyword($0); value = $0; sub(/^[^ =]+[ =]*/, "", value); sub(/ +#.*/, "", value)
      if ($0 ~ /^(#|$)/) return
      if (key == "match") { part = "blocks"; header = $0; headers++; block = value; gsub(/ +/, " ", block); return }
      if (key == "include" && block == "" && value ~ /^"?(\/etc\/ssh\/)?sshd_config\.d\/\*\.conf"?$/) { part = "after"; return }
      # A block that forbids something is an exception to the setting for everyone, and stays one.
      exception = block != "" && tolower(block) != "all" && tolower(value) ~ /^(no|forced-commands-only)$/
      gone = key in dropped || tolower($1) in dropped
      replaced = gone || (key "/" tolower(block)) in declared || key in declared && !exception
      if (show == (replaced ? "replaced" : "kept") && !(replaced && waited)) print $0 (block == "" ? "" : " under Match " block)
      if (!replaced) note(part, $0)
      # Without such a line there is no limit at all. So it stays in the record, and returns when the data loses its own.
      if (!replaced || !gone && key ~ limits) { note("record " part, (replaced ? "# replaced by the data: " : "") $0); record = 1 }
    }
    END {
      for (at = 1; at <= total; at++) if (!(at in marked)) { $0 = line[at]; sort_line() }
      add("record before", "Include /etc/ssh/sshd_config.d/*.conf")
      noted = json["record before"] "," json["record after"]; sub(/,$/, "", noted)
      noted = noted "," json["record blocks"]; sub(/,$/, "", noted)
      if (show == "json") print "{\"record\":[" (record ? noted : "") \
        "],\"before\":[" json["before"] "],\"after\":[" json["after"] "],\"blocks\":[" json["blocks"] "]}"
    }'
}
