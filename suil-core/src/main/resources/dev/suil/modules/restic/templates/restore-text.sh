# Lists have one path in each line, with octal escapes for backslashes, line breaks and tabs. Tabs separate the columns.
# shellcheck shell=bash
to_lines() { sed -z 's/\\/\\134/g; s/\n/\\012/g; s/\t/\\011/g' | tr '\0' '\n'; }
to_nuls() { tr '\n' '\0' | sed -z 's/\\012/\n/g; s/\\011/\t/g; s/\\134/\\/g'; }
columns() { awk -F '\t' -v OFS='\t' "$@"; }

# For awk: `text(json)` is the string after whose first quote `json` starts, in the form of the lists.
# shellcheck disable=SC2034
json_awk='
  function text(json,   result, c, code, i) {
    while (match(json, /["\\]/) && substr(json, RSTART, 1) != "\"") {
      result = result substr(json, 1, RSTART - 1); c = substr(json, RSTART + 1, 1); json = substr(json, RSTART + 2)
      if (c == "u") {
        for (code = i = 0; ++i <= 4;) code = code * 16 + index("123456789abcdef", tolower(substr(json, i, 1)))
        json = substr(json, 5)
        c = code < 128 ? sprintf("%c", code) : sprintf("%c%c%c", 224 + int(code / 4096), 128 + int(code / 64) % 64, 128 + code % 64)
      } else if (index("bfnrt", c)) c = substr("\b\f\n\r\t", index("bfnrt", c), 1)
      result = result (c == "\\" ? "\\134" : c == "\n" ? "\\012" : c == "\t" ? "\\011" : c)
    }
    return result substr(json, 1, RSTART - 1)
  }
  function after(json, start,   at) { return (at = index(json, start)) ? substr(json, at + length(start)) : "" }
  function string(json, name) { return text(after(json, "\"" name "\":\"")) }
  function number(json, name) { return (json = after(json, "\"" name "\":")) && match(json, /^[0-9]+/) ? substr(json, 1, RLENGTH) : 0 }
'
