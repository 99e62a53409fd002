# For Google's OS Login, an agent puts a marked section at the top of sshd_config at each start, and one at the bottom.
# shellcheck shell=sh

# The start of an awk program. Its END has `total` lines in `line`, and the numbers of those in the sections in `marked`.
# shellcheck disable=SC2016 # for awk
os_login_sections='
  BEGIN { RS = "\001" }
  { whole = whole (NR > 1 ? RS : "") $0 }
  END {
    total = split(whole, line, "\n")
    for (at = 1; at <= total; at++) {
      if (line[at] ~ /#### Google OS Login control\. Do not edit this section\. ####/ && !start) start = at
      if (line[at] !~ /#### End Google OS Login control section\. ####/ || !start) continue
      if (top != "") while (line[start - 1] == "") start--
      for (section = ""; start <= at; start++) { section = section line[start] "\n"; marked[start] }
      if (top == "") top = section; else bottom = bottom section
      start = 0
    }
    # Newer agents write no final newline.
    if (total in marked) sub(/\n$/, "", bottom)
  }'

# Prints the sections of a configuration as JSON, byte for byte, so that the agent finds nothing to change.
# It replaces the shell that calls it.
os_login() {
  exec awk "$os_login_sections"'
    function json(text) {
      gsub(/[\\"]/, "\\\\&", text); gsub(/\n/, "\\n", text); gsub(/\t/, "\\t", text); gsub(/\r/, "\\r", text)
      return "\"" text "\""
    }
    END { print "{\"top\":" json(top) ",\"bottom\":" json(bottom) "}" }'
}
