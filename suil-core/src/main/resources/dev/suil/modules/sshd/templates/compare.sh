# After kept.sh: asks sshd what each account may do today, and with the configuration in $new, also for each Match.
# `compare ended` prints the logins that end, `compare changed` the host's own settings that change, and
# `compare blocked` the rules that cannot be kept. Once the file is suil's, the data alone decides the rules.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $main, $new, $declared, $drop, $sshd_settings
compare() {
  command -v sshd >/dev/null && [ -e "$main" ] || return 0
  ours=$(! is_taken_over || echo 1)
  [ "$ours$1" != 1changed ] || return 0
  {
    { echo "$main"; ls "$main".d/*.conf; sh -c "$sshd_settings" sh -dd | sed -n 's/^include //p'; } 2>/dev/null |
      while read -r file; do
        grep -iE '^[[:space:]]*Match[[:space:]=]' "$file"
        grep -iE '^[[:space:]]*(AuthenticationMethods|AuthorizedKeysFile|Subsystem.* -[RPp])' "$file" | sed 's/^[[:space:]]*/rule:/'
      done
    new=$new printenv new | grep -i '^Match'
    awk -F : '$2 ~ /^\$/ { print "password:" $1 }' /etc/shadow
    getent group | sed 's/^/group:/'
    getent passwd | sed 's/^/account:/'
  } | new=$new awk -F : -v show="$1" -v ours="$ours" -v drop="$drop" -v declared="$(echo "$declared" | tr '/\n' '  ')" \
    -v includes="$(grep -ci '^[[:space:]]*Include.*sshd_config\.d' "$main")" '
    function say(kind, text) { if (kind == show && !said[text]++) print text }
    function refuse(text) { if (!ours) say("blocked", text) }
    function quote(text) { gsub(/\047/, "", text); return "\047" text "\047" }
    function has(list, word) { return index(" " list " ", " " word " ") }
    function fits(names, patterns,   name, pattern, i, j) {
      gsub(/@[^ ]*/, "", patterns); gsub(/[^-A-Za-z0-9_*? ]/, "?", patterns); gsub(/\?/, ".", patterns); gsub(/\*/, ".*", patterns)
      for (i = split(patterns, pattern, " "); i; i--) for (j = split(names, name, " "); j; j--)
        if (name[j] ~ "^" pattern[i] "$") return 1
      return 0
    }
    function ask(id, options,   command, line, key) {
      if (asked[id]++) return
      command = "sh -c \"$sshd_settings\" sh " options
      while ((command | getline line) > 0) {
        key = line; sub(/ .*/, "", key); sub(/^[^ ]* /, "", line)
        if (!known[key]++) keys[++key_count] = key
        is[id, key] = is[id, key] (is[id, key] == "" ? "" : " ") line
      }
      close(command)
    }
    function is_hidden(key) { return index(ENVIRON["new"], "#hidden " key "\n") }
    function allowed(id, in_any_group) {
      return !(user == "root" && is[id, "permitrootlogin"] == "no") && is[id, "refuseconnection"] != "yes" &&
        !fits(user, everywhere(is[id, "denyusers"])) && !fits(groups[user], is[id, "denygroups"]) &&
        (is[id, "allowusers"] == "" || fits(user, is[id, "allowusers"])) &&
        (in_any_group || is[id, "allowgroups"] == "" || fits(groups[user], is[id, "allowgroups"]))
    }
    function everywhere(patterns) { gsub(/[^ ]*@[^ ]*/, "", patterns); return patterns }
    function is_enough(id, method) { return is[id, "authenticationmethods"] == "any" || has(is[id, "authenticationmethods"], method) }
    # The key of a cloud image that only names the right user is not a login.
    function has_keys(file,   line) {
      if (!(file in filled)) {
        filled[file] = 0
        if (!system("test -f " quote(file))) while (!filled[file] && (getline line <file) > 0) filled[file] = line !~ /^[ \t]*(#|$)|Please login as/
        close(file)
      }
      return filled[file]
    }
    function ways(id,   file, i, all) {
      if (!allowed(id)) return ""
      if (is[id, "pubkeyauthentication"] == "yes" && is[id, "authenticationmethods"] ~ /any|publickey/)
        for (i = split(is[id, "authorizedkeysfile"], file, " "); i; i--) {
          gsub(/%h/, home[user], file[i]); gsub(/%u/, user, file[i]); gsub(/%U/, uid[user], file[i])
          if (file[i] !~ /^\//) file[i] = home[user] "/" file[i]
          if (has_keys(file[i])) all = all " " file[i]
        }
      if (user in password && (user != "root" || is[id, "permitrootlogin"] == "yes") &&
          (is[id, "passwordauthentication"] == "yes" && is_enough(id, "password") ||
           is[id, "kbdinteractiveauthentication"] == "yes" && is_enough(id, "keyboard-interactive"))) all = all " password"
      return all
    }
    function block(name, why,   key) {
      key = tolower(name)
      if (!has(tolower(drop), key)) refuse(why ": to keep the rule, set {" name ": \"" is[old, key] "\"" needs(is[old, key]) "} in " \
        (is[old, key] == is["old", key] ? "sshd.settings" : "its block of sshd.match") "; to drop it, set sshd.drop: [" name "]")
    }
    function needs(methods) {
      return (methods ~ /keyboard-interactive/ ? ", KbdInteractiveAuthentication: yes" : "") (methods ~ /(^|[ ,])password/ ? ", PasswordAuthentication: yes" : "")
    }
    function logins(   before, after, way, i, signed) {
      before = ways(old); after = ways(new)
      signed = (is[old, "trustedusercakeys"] is[old, "authorizedkeyscommand"]) != "nonenone" && user in shell && allowed(old)
      if (before == "" && after != "") say("changed", user " can now log in")
      if ((before != "" || signed) && !allowed(new))
        say("ended", user " (not allowed" (ours && allowed(new, 1) ? ", unless this apply adds it to one of: " is[new, "allowgroups"] : "") ")")
      else for (i = split(before, way, " "); i; i--) if (!has(after, way[i])) {
        sub(/.*\/\.ssh\//, "", way[i])
        say("ended", user " (" (way[i] != "password" ? "keys in " way[i] : before == " password" ? "has only a password" : "with a password") ")")
      }
      if (is[new, "authorizedkeysfile"] == ".ssh/authorized_keys" && is[old, "authorizedkeysfile"] !~ /(^| )(%h\/)?\.ssh\/authorized_keys( |$)/ &&
          after ~ /\// && !has(before, home[user] "/.ssh/authorized_keys")) block("AuthorizedKeysFile", "keys in ~/.ssh/authorized_keys would log in")
    }
    function settings(where,   i, key, was, will) {
      for (i = 1; i <= key_count; i++) {
        key = keys[i]; was = is[old, key]; will = is[new, key]
        if (was == will || seen[key, was, will]++) continue
        if (is_hidden(key)) continue
        if (will == "none" && key in source) say("ended", source[key] where)
        if (key == "authenticationmethods" && will == "publickey" && !is_enough(old, will))
          block("AuthenticationMethods", "a key alone would log in" where)
        if (key == "subsystem" && was ~ /sftp.* -[RPp]/ && will !~ / -/) block("Subsystem", "SFTP would lose its limits")
        if (!includes && !has(tolower(declared " listenaddress " drop), key) && key !~ /algorithms$/)
          refuse("sshd would start to read /etc/ssh/sshd_config.d, which changes " key ": remove it there, or move it to sshd.settings")
        # These values come with the package.
        if (key ~ /^(x11forwarding|gssapiauthentication|acceptenv|usepam|printmotd)$/ || key == "subsystem" && was ~ /^sftp [^ ]*$/) continue
        if (was != is["plain", key] || was != is["old", key] || will == "yes" && key ~ /^(permit|gateway|hostbased)/)
          say("changed", key (length(was will) > 160 ? "" : " " (was == "" ? "none" : was) " -> " (will == "" ? "none" : will)) where)
      }
    }
    # Whether sshd has described both files. The new one may repair the old one, if that has no rule to lose.
    function answered(where,   i, part, text) {
      if (is[new, "port"] == "") say("blocked", "sshd cannot say who could log in with the new sshd_config" where ": " is[new, "error"] \
        "; correct sshd.settings, sshd.match or the file that sshd names, or add the keyword to sshd.drop")
      else if (is[old, "port"] != "") return 1
      else {
        text = "sshd cannot say who can log in today" where ": " is[old, "error"]
        say("ended", "unknown, because " text)
        for (i = 1; i <= rule_count; i++) {
          split(rules[i], part, /[ \t=]+/)
          if (!has(tolower(drop), tolower(part[1])) && !index(ENVIRON["new"] "\n", rules[i] "\n"))
            refuse(text "; correct that first, or give up the rule " rules[i] " with sshd.drop: [" part[1] "]")
        }
        if (!includes && !system("grep -qs \"^[^#]\" /etc/ssh/sshd_config.d/*.conf"))
          refuse(text "; correct that first, because sshd would start to read /etc/ssh/sshd_config.d")
      }
      return 0
    }
    function account(name) { if (!listed[name]++) users[++user_count] = name }
    BEGIN {
      option["address"] = "addr"; option["host"] = "host"; option["localaddress"] = "laddr"; option["localport"] = "lport"; option["rdomain"] = "rdomain"
      source["authorizedkeyscommand"] = "keys from AuthorizedKeysCommand"; source["trustedusercakeys"] = "certificates of TrustedUserCAKeys"
      places[place_count = 1] = ""; placed[""] = 1
    }
    sub(/^rule:/, "") { rules[++rule_count] = $0; next }
    $1 == "password" { password[$2]; next }
    $1 == "group" { group[$4] = $2; for (i = split($5, word, ","); i; i--) groups[word[i]] = groups[word[i]] " " $2; next }
    $1 == "account" { account($2); uid[$2] = $4; home[$2] = $7; groups[$2] = groups[$2] " " group[$5]; if ($8 ~ /sh$/) shell[$2]; next }
    # A connection that this Match line fits
    {
      gsub(/["\r]|#.*/, ""); gsub(/=/, " "); n = split($0, word, " "); place = ""
      for (i = 2; i < n; i += 2) {
        key = tolower(word[i]); example = ""
        for (j = split(word[i + 1], item, ","); j; j--) {
          if (!sub(/^!/, "", item[j])) example = item[j]
          if (key == "user" || key == "group") { kinds[++test_count] = key; tests[test_count] = item[j] }
        }
        sub(/\/.*/, "", example); gsub(/[*?]/, "1", example)
        while (key ~ /address/ && example ~ /^[0-9.]+$/ && split(example, item, ".") < 4) example = example ".1"
        if (example != "" && key == "user") account(example)
        if (example != "" && key in option) place = place "," option[key] "=" example
      }
      if (!placed[place]++) places[++place_count] = place
    }
    END {
      ask(old = "old", ""); ask(new = "new", "-f /dev/stdin")
      if (!answered("") || ours && show == "blocked") exit
      if (!ours) ask("plain", "-f /dev/null")
      settings("")
      for (i = split(is[old, "port"], word, " "); i; i--) if (word[i] != 22 && !has(is[new, "port"], word[i])) say("ended", "port " word[i])
      for (p = 1; p <= place_count; p++) for (u = 1; u <= user_count; u++) {
        # Accounts that fit the same patterns get the same answer.
        user = users[u]; id = p ":" (user == "root")
        for (t = 1; t <= test_count; t++) id = id fits(kinds[t] == "user" ? user : groups[user], tests[t])
        connection = " -C " quote("user=" user ",host=host.invalid,addr=192.0.2.1,laddr=192.0.2.2,lport=" word[1] places[p])
        ask(old = "old" id, connection); ask(new = "new" id, "-f /dev/stdin" connection)
        if (!answered(" as user=" user places[p])) exit
        if (allowed(new) && !compared[id]++) settings(" (as for user=" user places[p] ")")
        if (user in home) logins()
      }
    }' || echo 'awk could not compare the old and the new sshd_config: see its error'
}
