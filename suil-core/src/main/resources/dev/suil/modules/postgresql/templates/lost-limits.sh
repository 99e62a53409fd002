# Prints the rules of a hand-made pg_hba.conf $file that reject somebody, and are not among the lines in $declared.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
[ ! -e "$file" ] || suil_wrote "$file" || declared=$declared awk '
  BEGIN { for (n = split(ENVIRON["declared"], line, "\n"); n; n--) { $0 = line[n]; $1 = $1; declared[$0] } }
  { sub(/#.*/, ""); $1 = $1 }
  # The module also rejects all hosts that the data does not list.
  /^host[a-z]* all all (all|0\.0\.0\.0\/0|::0?\/0) reject$/ { next }
  $NF == "reject" && !($0 in declared) {
    print "pg_hba.conf has \047" $0 "\047: to keep the line, add it to postgresql.access; to drop it, add it to postgresql.drop"
  }' "$file"
