# Prints the open ports that the loaded rule set does not accept. A packet must pass every table, so this follows a new
# connection through the input chains of the others. With $from=anyone, a port counts only if no sender can pass. With
# $from=strangers, it counts if only some senders or interfaces can. A condition that is not known here may be true.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $from
command -v nft >/dev/null || { [ "$from" = strangers ] || echo 'nft is not installed'; [ "$from" = strangers ]; exit; }
set -- /etc/suil/firewall/*.nft
[ -e "$1" ] || set --
status=0
# nft does not show these rules.
if [ "$from" = strangers ] && [ -e /proc/net/ip_tables_names ] && grep -qx filter /proc/net/ip_tables_names &&
  iptables-legacy -S INPUT 2>/dev/null | grep -qE '^-P INPUT DROP|^-A INPUT -j (DROP|REJECT)'; then
  echo 'iptables-legacy drops what its own rules do not accept: open the ports there too'
  status=1
fi
nft -s -t list ruleset 2>/dev/null | awk -v from="$from" '
  function wrong(text) { if (!said[text]++) print text; failed = 1 }
  # Takes the condition that starts with `key` out of `rule`. Sets `value` to its words, and `not` if it is negated.
  function take(key) {
    if (!match(rule, " (" key ") (!= )?([{][^}]*[}]|[^ ]+) ")) return 0
    value = substr(rule, RSTART, RLENGTH); rule = substr(rule, 1, RSTART) substr(rule, RSTART + RLENGTH)
    sub("^ (" key ")", "", value); not = sub(/ != /, " ", value); gsub(/[{},"]/, " ", value)
    return 1
  }
  function has_port(list,   n, i, item, ends) {
    n = split(list, item, " ")
    for (i = 1; i <= n; i++) if (item[i] ~ /^[0-9]/) {
      if (split(item[i], ends, "-") == 1) ends[2] = ends[1]
      if (ends[1] + 0 <= port + 0 && port + 0 <= ends[2] + 0) return 1
    }
    return 0
  }
  function elements(name,   ask, line) {
    gsub(/[ @]/, "", name); ask = "nft list set " table " " name
    if (!(ask in sets) && ask ~ /^[A-Za-z0-9_. -]*$/) {
      while ((ask | getline line) > 0) sets[ask] = sets[ask] " " line
      close(ask); sub(/.*elements =/, "", sets[ask]); gsub(/[{},\t]/, " ", sets[ask])
    }
    return sets[ask]
  }
  # Returns 0 if `rule` does not match the packet, 2 if it does, and 1 if it may. Sets `verdict` and `target`.
  function matches(   sure) {
    sure = 2; verdict = ""
    gsub(/ (comment|prefix) "[^"]*"/, "", rule); gsub(/ (counter( packets [0-9]+ bytes [0-9]+)?|log)( |$)/, " ", rule)
    if (rule ~ / ct state vmap / && rule !~ /new :/) return 0
    if (rule ~ / vmap | queue| xt target /) { verdict = "accept"; return 1 }
    if (rule ~ / \. /) sure = 1
    else {
      if (take("ct state") && (value ~ / new /) == not) return 0
      if (take("ct status") && !not) return 0
      if (take("meta l4proto|ip protocol|ip6 nexthdr") && (value ~ " " protocol " ") == not) return 0
      if (take("meta nfproto") && (value ~ (family == "ip" ? "ipv4" : "ipv6")) == not) return 0
      if (rule ~ " (icmp|icmpv6|igmp|" (protocol == "tcp" ? "udp" : "tcp") ") (type|code|dport|sport|flags) " &&
        rule !~ / reject with /) return 0
      if (take(protocol " dport|th dport") && has_port(value ~ /@/ ? elements(value) : value) == not) return 0
      if (take("udp dport|tcp dport") || rule ~ " " (family == "ip" ? "ip6" : "ip") " [sd]addr ") return 0
      if (take("fib daddr type") && (value ~ / local /) == not) return 0
      if (take("iifname|iif")) {
        if (value ~ /^ *lo *$/) { if (!not) return 0 }
        else if (strangers && !not && outside != "" && value !~ /[*@]/ && !index(value, " " outside " ")) return 0
        else sure = 1
      }
      if (take("ip6? saddr")) { if (!not && (strangers || value ~ /^ *(127\.[0-9.\/]*|::1) *$/)) return 0; sure = 1 }
      if (take("ip6? daddr")) { if (!not && value ~ /^ *(2(2[4-9]|3[0-9])\.|ff|127\.)[^ ]* *$/) return 0; sure = 1 }
    }
    if (!match(rule, / (accept|drop|return|reject( with .*)?|(jump|goto) [^ ]+) *$/)) return 0
    split(substr(rule, RSTART), part, " "); verdict = part[1]; target = part[2]
    return substr(rule, 1, RSTART) ~ /[^ ]/ ? 1 : sure
  }
  # Returns A if the chain may accept the packet, R if it may return it, and nothing if it drops it.
  function walk(chain,   i, sure, does, result, returns) {
    for (i = 1; i <= size[table, chain]; i++) {
      rule = " " rules[table, chain, i] " "
      if (!(sure = matches())) continue
      does = verdict
      result = does == "accept" ? "A" : does == "return" ? "R" : does ~ /jump|goto/ ? walk(target) : ""
      if (result == "A") return "A"
      if (does == "jump" && result == "R") continue
      if (result == "R") returns = "R"
      if (sure == 2) return returns
    }
    return "R"
  }
  function blocks(input, some,   result) {
    strangers = some; table = tables[input]
    if (table !~ "^(inet|" family ") ") return 0
    result = walk(chains[input])
    return result == "" || result == "R" && drops[input]
  }
  function check(line, item,   n, i, input, each, limited) {
    rule = " " line " "; family = line ~ /^ip6 / ? "ip6" : "ip"; protocol = line ~ /udp dport/ ? "udp" : "tcp"
    limited = line ~ / saddr /
    if (!take(protocol " dport")) return
    gsub(/-/, " ", value); n = split(value, each, " ")
    for (i = 1; i <= n; i++) {
      port = each[i]
      if (from == "anyone" && !has_port(loaded[protocol]))
        wrong(port "/" protocol " (" item ") is not in the loaded rules: run systemctl reload-or-restart suil-firewall")
      for (input = 1; input <= inputs; input++) {
        if (from == "anyone" ? blocks(input, 0) : !limited && blocks(input, 1) && !blocks(input, 0))
          wrong(port "/" protocol " (" item ") is blocked " (from == "anyone" ? "" : "for some senders ") \
            "by " (table in owner ? owner[table] " in " : "") "table " table ", chain " chains[input])
      }
    }
  }
  BEGIN { while ((getline line <"/proc/net/route") > 0) { split(line, part); if (part[2] == "00000000") outside = part[1] } }
  # Only lines as suil writes them: users can add files with any other rules.
  FILENAME ~ /\.nft$/ {
    item = FILENAME; gsub(/.*\/|\.nft$/, "", item)
    if (/^(ip6? saddr [^ ]+ )?(tcp|udp) dport [{][0-9, -]+[}] accept$/) check($0, item)
    next
  }
  $1 == "table" { table = $2 " " $3; dormant = 0; if ($3 == "firewalld") owner[table] = $3; next }
  /^\tflags .*dormant/ { dormant = 1 }
  /^\tchain / { chain = $2; if (chain ~ /^ufw/) owner[table] = "ufw"; next }
  /^\t}/ { chain = "" }
  chain == "" || dormant { next }
  table == "inet suil" {
    rule = " " $0 " "; gsub(/\t/, " ", rule); protocol = /udp dport/ ? "udp" : "tcp"
    if (take(protocol " dport")) loaded[protocol] = loaded[protocol] value
    next
  }
  $1 == "type" { if (/ hook input /) { tables[++inputs] = table; chains[inputs] = chain; drops[inputs] = /policy drop/ }; next }
  { sub(/^\t+/, ""); rules[table, chain, ++size[table, chain]] = $0 }
  END { exit failed }' - "$@" || status=1
exit "$status"
