# Loads the firewall. A packet for a port that a container publishes does not pass the input chain, so the rules with
# 'from' are repeated for forwarded packets. Other published ports stay open.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $folder, $table, $digest
set -- "$folder"/*.nft
[ -e "$1" ] || set --
rules=$(LC_ALL=C awk -v table="$table" '
  # Only lines as suil writes them: users can add files with any other rules.
  FILENAME == table { if ($1 == "drop" || $1 == "reject") policy = $1; next }
  /^(ip6? saddr [^ ]+ )?(tcp|udp) dport [{][0-9, -]+[}] accept$|^ip6? saddr [^ ]+ accept$/ {
    sub(/tcp dport/, "meta l4proto tcp ct original proto-dst"); sub(/udp dport/, "meta l4proto udp ct original proto-dst")
    accepted = accepted $0 "\n"
    if (/ saddr .* proto-dst /) { sub(/.* meta/, "meta"); sub(/accept$/, policy); if (!seen[$0]++) limited = limited $0 "\n" }
  }
  END {
    print "include \"" table "\""
    if (limited == "") exit
    print "table inet suil {\nchain published {\n" accepted limited "}"
    print "chain forward {\ntype filter hook forward priority 0; policy accept;"
    n = split("docker* br-* podman* cni-podman*", bridge, " ")
    for (i = 1; i <= n; i++) print "oifname \"" bridge[i] "\" ct state new ct status dnat jump published"
    print "}\n}"
  }' "$table" "$@") &&
  printf '%s\n' "$rules" | nft -f - &&
  nft -s list table inet suil | sha256sum >"$digest"
