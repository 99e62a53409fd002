# For Google's OS Login, an agent puts a marked section at the top of sshd_config at each start, and one at the bottom.
# shellcheck shell=sh

# Filters a configuration. With `json` as $1, prints the sections byte for byte, so that the agent finds nothing to change.
# With `without`, prints the other lines.
os_login() {
  { cat; echo; } | awk -v show="$1" '
    function json(text) {
      gsub(/[\\"]/, "\\\\&", text); gsub(/\n/, "\\n", text); gsub(/\t/, "\\t", text); gsub(/\r/, "\\r", text)
      return "\"" text "\""
    }
    { line[NR] = $0 }
    /#### Google OS Login control\. Do not edit this section\. ####/ && !start { start = NR }
    /#### End Google OS Login control section\. ####/ && start {
      if (top != "") while (line[start - 1] == "") start--
      for (text = ""; start <= NR; start++) { text = text line[start] "\n"; marked[start] }
      if (top == "") top = text; else bottom = bottom text
      start = 0
    }
    END {
      # Newer agents write no final newline.
      if (NR in marked) sub(/\n$/, "", bottom)
      if (show == "json") print "{\"top\":" json(top) ",\"bottom\":" json(bottom) "}"
      else for (i = 1; i <= NR; i++) if (!(i in marked)) print line[i]
    }'
}
