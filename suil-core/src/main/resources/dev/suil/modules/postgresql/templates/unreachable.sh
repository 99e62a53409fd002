# `unreachable` filters a pg_hba.conf: it prints each line with reject whose connections an earlier line lets in.
# Roles, files and patterns in a line count only if the other line has the same word.
# shellcheck shell=sh
unreachable() {
  awk '
    function bits(number, width,   text) {
      for (text = ""; width--; number = int(number / 2)) text = number % 2 text
      return text
    }
    function digits(address,   part, n, i, j, text, after, gap) {
      if (address !~ /:/) {
        for (i = split(address, part, "."); i; i--) text = bits(part[i], 8) text
        return text
      }
      sub(/::/, ":-:", address); n = split(tolower(address), part, ":")
      for (i = 1; i <= n; i++) {
        if (part[i] == "-") { text = after; after = ""; gap = 1 }
        else if (part[i] ~ /\./) after = after digits(part[i])
        else if (part[i] != "") for (j = length(part[i]) - 3; j <= length(part[i]); j++)
          after = after bits(j < 1 ? 0 : index("123456789abcdef", substr(part[i], j, 1)), 4)
      }
      return text (gap ? bits(0, 128 - length(text after)) : "") after
    }
    # A network as its kind and the bits of its prefix. Any other address stays a word.
    function network(address, mask,   part) {
      if (split(address, part, "/") == 1) {
        if (mask == "") return address " "
        mask = digits(mask); part[2] = gsub(/1/, "", mask)
      }
      return (address ~ /:/ ? "6/" : "4/") substr(digits(part[1]), 1, part[2])
    }
    function has_all(list, wanted, except,   word, i) {
      list = "," list ","
      for (i = split(wanted, word, ","); i; i--)
        if (!index(list, "," word[i] ",") && !(index(list, ",all,") && word[i] != except)) return 0
      return 1
    }
    { sub(/#.*/, ""); $1 = $1 }
    NF < 4 || /"/ { next }
    {
      masked = $1 != "local" && $5 ~ /^[0-9a-fA-F]*[.:]/
      method = $1 == "local" ? 4 : 5 + masked
      from[NR] = $1 == "local" ? "all " : network($4, masked ? $5 : "")
      kind[NR] = $1; databases[NR] = $2; users[NR] = $3; rejects[NR] = $method == "reject"
      # The options of a method can have a password.
      for (i = 1; i <= method; i++) shown[NR] = shown[NR] (i > 1 ? " " : "") $i
      for (i = 1; rejects[NR] && i < NR; i++)
        if ((kind[i] == $1 || kind[i] == "host" && $1 != "local") && has_all(databases[i], $2, "replication") &&
            has_all(users[i], $3) && (from[i] == "all " || index(from[NR], from[i]) == 1)) {
          if (!rejects[i]) print "\047" shown[NR] "\047 comes after \047" shown[i] "\047, which lets these connections in"
          break
        }
    }'
}
