# Prints the lines of drop-ins that sshd uses in spite of sshd_config. in-force.sh prints those that admit more users.
# shellcheck shell=sh
set -- /etc/ssh/sshd_config.d/*.conf
[ -e "$1" ] || exit 0
awk '
  FNR == 1 { block = "" }
  /^(# Kept from|$)/ || FNR == 1 { kept = /^# Kept from/ }
  kept { next }
  { sub(/^[ \t]+/, ""); line = $0; sub(/[ \t]*=[ \t]*/, " "); key = tolower($1); $1 = "" }
  key ~ /^(#|$)/ { next }
  key == "match" { block = " under " line; next }
  FILENAME == "/etc/ssh/sshd_config" { if (block == "") { declared[key]; same[key, $0] }; next }
  key ~ /^allow(users|groups)$/ { limits = !(key in declared) && ("allowusers" in declared || "allowgroups" in declared) }
  key !~ /^allow(users|groups)$/ {
    limits = key in declared && !((key, $0) in same) && key != "permitrootlogin" && (block != "" || key == "port")
  }
  limits { print FILENAME " has " line block; failed = 1 }
  END { exit failed }' /etc/ssh/sshd_config "$@"
