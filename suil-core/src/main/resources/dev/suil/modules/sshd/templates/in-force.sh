# Prints where the running server differs from sshd_config: in who can log in, and in its ports.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $sshd_settings, $unit, and the $variable with its options in the file $defaults
command -v sshd >/dev/null || { echo 'sshd is not installed'; exit 1; }
pid=$(systemctl show -p MainPID --value "$unit")
[ "${pid:-0}" != 0 ] || { echo "$unit does not run"; exit 1; }
# shellcheck disable=SC1090 # a file of the host
[ ! -e "$defaults" ] || . "$defaults"
eval "options=\${$variable:-}"
# shellcheck disable=SC2086 # a list of options
{
  ls -l "/proc/$pid/fd"
  ss -Hltne 2>/dev/null
  sh -c "$sshd_settings" sh -dd $options
} | awk -v defaults="$defaults" -v variable="$variable" '
  function wrong(text) { if (!said[text]++) print text; failed = 1 }
  function words(line, word,   n) {
    sub(/^[ \t]+/, "", line); sub(/[ \t]+#.*/, "", line); sub(/[ \t]*=[ \t]*|[ \t]+/, " ", line); gsub(/["\r]/, "", line)
    n = split(line, word); word[1] = tolower(word[1]); sub(/^challengeresponse/, "kbdinteractive", word[1])
    return n
  }
  function rank(root) { return root == "no" ? 0 : root == "yes" ? 3 : root ~ /^forced/ ? 1 : 2 }
  function admits(key, value) {
    if (!(key in declared)) return 0
    if (key == "permitrootlogin") return rank(value) > rank(declared[key])
    return key ~ /^allow(users|groups)$/ && !((key, value) in listed)
  }
  function read(file,   line, word, n, i, block) {
    while ((getline line <file) > 0) {
      n = words(line, word)
      if (word[1] == "match") block = line
      for (i = 2; i <= n; i++) if (admits(word[1], word[i])) {
        sub(/^[ \t]+/, "", line)
        if (block != "") wrong(file " has " line " under " block)
        else if (word[1] ~ /^allow/) { wrong(file " adds " word[i] " with " line); named[word[i]] }
      }
    }
    close(file)
  }
  BEGIN {
    while ((getline line <"/etc/ssh/sshd_config") > 0 && (n = words(line, word)) >= 0 && word[1] != "match") {
      # Kept lines are not data: the drop-ins count beside them as before.
      if (line ~ /^(# Kept from|$)/) kept = line != ""
      if (kept) continue
      if (n > 1 && !(word[1] in declared)) declared[word[1]] = word[2]
      for (i = 2; i <= n; i++) listed[word[1], word[i]]
      if (word[1] == "port") ports[word[2]]
    }
  }
  / -> socket:/ { inode = $NF; gsub(/[^0-9]/, "", inode); own["ino:" inode]; next }
  $1 == "LISTEN" {
    sockets = 1; port = $4; sub(/.*:/, "", port)
    for (i = 6; i <= NF; i++) if ($i in own) { listens[$4]; listens[port] }
    next
  }
  sub(/^include /, "") { read($0); next }
  sub(/^error /, "") { wrong("sshd rejects its configuration: " $0); sockets = 0; next }
  $1 == "listenaddress" && sockets {
    port = $2; sub(/.*:/, "", port); wanted[port]
    if ($2 ~ /^\[/ ? !(port in listens) : !($2 in listens) && !(("0.0.0.0:" port) in listens))
      wrong("sshd does not listen on " $2 ": another program has the port, or the host lacks the address")
    next
  }
  admits($1, $2) && !($2 in named) || $1 in declared && $2 != declared[$1] &&
      (($2 declared[$1]) ~ /^(yesno|noyes)$/ || $1 == "authenticationmethods") {
    wrong("sshd runs with " $0 ": see " variable " in " defaults)
  }
  END {
    if (sockets && !("listenaddress" in declared)) for (port in ports) if (!(port in wanted))
      wrong("sshd does not use port " port ": see ListenAddress in /etc/ssh/sshd_config.d, and " defaults)
    exit failed
  }'
