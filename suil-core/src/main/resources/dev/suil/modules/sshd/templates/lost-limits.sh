# After kept.sh: prints the restrictions of the original sshd_config that were not kept, and are not in force.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $main, $drop, $sshd_settings
original=/var/lib/suil/originals$main
[ -f "$original" ] && [ ! -e "$main.kept" ] || exit 0
[ -n "$(lines kept <"$original")" ] || grep -qi AuthenticationMethods "$original" || exit 0
is_taken_over || exit 0
limits='((allow|deny)(users|groups)|forcecommand|chrootdirectory|revokedkeys|permit(open|listen)|disableforwarding|refuseconnection'
limits="$limits|listenaddress|pubkeyaccepted[a-z]*|pubkeyauthoptions|requiredrsasize)[ =]|(permit[a-z]*|[a-z]*(forwarding|authentication))[ =]+no"
lost=$(
  lines kept <"$original" | grep -iE "^($limits)"
  os_login without <"$original" | grep -iE '^[[:space:]]*AuthenticationMethods[^#]*,'
)
[ -n "$lost" ] || exit 0
now=$(sh -c "$sshd_settings") || { echo "sshd gives no answer: ${now#error }"; exit 1; }
{ printf '%s\n' "$now"; sed 's/^/set /' "$main".d/*.conf; grep -i '^ *AuthenticationMethods.*,' "$main" | sed 's/^/set /'; } 2>/dev/null |
  lost=$lost awk -v drop=" $drop " '
    { $0 = tolower($0); now[$0] }
    $1 == "set" { drop = drop $2 " " }
    END {
      now["listenaddress 0.0.0.0"]; now["listenaddress ::"]
      n = split(ENVIRON["lost"], line, "\n")
      for (i = 1; i <= n; i++) {
        split(tolower(line[i]), word, /[ \t=]+/); at = word[1] == "" ? 2 : 1
        key = word[at]; sub(/keytypes$/, "algorithms", key); sub(/^challengeresponse/, "kbdinteractive", key)
        if (!((key " " word[at + 1]) in now) && !index(tolower(drop), " " word[at] " ")) { print line[i]; failed = 1 }
      }
      exit failed
    }'
