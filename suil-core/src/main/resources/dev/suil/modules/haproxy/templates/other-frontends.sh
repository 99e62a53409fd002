# Prints the frontends of a haproxy.cfg that was made by hand, with their addresses, and who has access rules.
# shellcheck shell=sh
if [ ! -f /etc/haproxy/haproxy.cfg ] || suil_wrote /etc/haproxy/haproxy.cfg; then exit 0; fi
awk '$1 == "frontend" || $1 == "listen" { section = $1 " " $2 } $1 == "bind" { print section " (" $2 ")" }
  $1 == "backend" || $1 == "defaults" { section = $1 " " $2 }
  $1 ~ /^((http|tcp)-request|stats)$/ && / (deny|reject|auth|tarpit|silent-drop)( |$)/ || $1 == "bind" && / verify required/ {
    if (!seen[section]++) print "the access rules of " section
  }' /etc/haproxy/haproxy.cfg
