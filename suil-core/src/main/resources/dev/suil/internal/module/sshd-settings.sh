# The only reader of `sshd -T`. The modules sshd and firewall have the same copy, because a module holds all its files.
# Takes options of sshd. With `-f /dev/stdin`, the configuration is in $new.
# Prints a line `keyword value` for each setting, in the same form for all versions, and with -dd a line `include FILE`
# for each included file. If sshd gives no answer, prints one line `error REASON`, and fails.
# shellcheck shell=sh
# No pipe: sshd may not read it, and some versions of uutils then complain.
ask() {
  answer=$(sshd "$@" 2>&1 <<END
${new:-}
END
  )
}
# A server that has never run lacks its host keys or its folder in /run. Since 9.3, -G needs neither.
ask -T "$@" || case $answer in
  *'no hostkeys available'*) ! sshd -G -f /dev/null >/dev/null 2>&1 || ask -G "$@" ;;
  *'Missing privilege separation directory: /run/sshd'*) ask -G "$@" || { install -d -m 755 /run/sshd && ask -T "$@"; } ;;
esac
exec awk '
  { logged = sub(/\r$/, ""); sub(/ +$/, "") }
  /^debug2: .* including / { sub(/.* including /, ""); lines[++count] = "include " $0; next }
  /^(debug|$)/ { next }
  !/Deprecated option|Unsupported option|: terminating, / { reason = $0 }
  logged { next }
  # Since 10.4, keywords have capitals. Some switches are true or false.
  { key = tolower($1); value = substr($0, length($1) + 2) }
  key !~ /command|users$|groups$|env$|^banner$/ { value = value == "true" ? "yes" : value == "false" ? "no" : value }
  key == "permitrootlogin" && value == "without-password" { value = "prohibit-password" }
  { sub(/acceptedkeytypes$/, "acceptedalgorithms", key); lines[++count] = key " " value; at[key] = count }
  # Before 8.7, keyboard-interactive also needs this setting, which comes after it.
  key == "challengeresponseauthentication" { count--; if (value == "no") lines[at["kbdinteractiveauthentication"]] = "kbdinteractiveauthentication no" }
  END {
    if (!("port" in at)) { sub(/^\/dev\/stdin:? line [0-9]+: /, "", reason); print "error " (reason == "" ? "sshd prints no settings" : reason); exit 1 }
    for (i = 1; i <= count; i++) print lines[i]
  }' <<END
$answer
END
