# Finds the lines of the host's own sshd_config that the data does not speak of.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $declared has a line for each KEYWORD or KEYWORD/MATCH, and $drop has keywords
main=/etc/ssh/sshd_config
is_taken_over() { grep -qs '^# The first value wins: these files' $main; }

# The record counts, so that a later change by hand is undone.
found() {
  if [ -e $main.kept ]; then cat $main.kept
  elif is_taken_over; then sed -n '/^# The first value wins/{n;p;}; /^# Kept from/,/^$/p' $main
  elif [ -e $main ]; then cat $main
  fi
}

# Filters a configuration. $1 is json, kept or replaced.
lines() {
  declared=$declared drop=$drop awk -v show="$1" -v record="$([ ! -e $main.kept ] || echo 1)" '
    function keyword(text,   word) {
      split(tolower(text), word, /[ \t=]+/)
      if (word[1] ~ /^(challengeresponse|skey)authentication$/) return "kbdinteractiveauthentication"
      return word[1] == "subsystem" && word[2] != "" ? word[1] " " word[2] : word[1]
    }
    function add(part, text) {
      gsub(/[\\"]/, "\\\\&", text)
      json[part] = json[part] (json[part] == "" ? "" : ",") "\"" text "\""
      record = 1
    }
    BEGIN {
      for (n = split(tolower(ENVIRON["declared"]), all, "\n"); n; n--) declared[all[n] ~ /\// && all[n] !~ /^subsystem / ? all[n] : keyword(all[n])]
      for (n = split(ENVIRON["drop"], all); n; n--) dropped[keyword(all[n])]
      part = "before"
    }
    { gsub(/[\t\r\f]/, " "); gsub(/^ +| +$/, ""); key = keyword($0); value = $0; sub(/^[^ =]+[ =]*/, "", value); sub(/ +#.*/, "", value) }
    /^(#|$)/ { next }
    key == "match" { part = "blocks"; header = $0; block = value; gsub(/ +/, " ", block); next }
    key == "include" && block == "" && value ~ /^"?(\/etc\/ssh\/)?sshd_config\.d\/\*\.conf"?$/ { part = "after"; next }
    {
      # A block that forbids something is an exception to the setting for everyone, and stays one.
      exception = block != "" && tolower(block) != "all" && tolower(value) ~ /^(no|forced-commands-only)$/
      replaced = key in dropped || tolower($1) in dropped || (key "/" tolower(block)) in declared || key in declared && !exception
      if (show == (replaced ? "replaced" : "kept")) print $0 (block == "" ? "" : " under Match " block)
      if (replaced) next
      if (header != "") add(part, header)
      header = ""
      add(part, (block == "" ? "" : "    ") $0)
    }
    END {
      if (show == "json") print "{\"record\":" (record ? "true" : "false") \
        ",\"before\":[" json["before"] "],\"after\":[" json["after"] "],\"blocks\":[" json["blocks"] "]}"
    }'
}
