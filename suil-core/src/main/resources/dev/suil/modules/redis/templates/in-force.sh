# After config.sh: prints each setting that the running server does not use. Values may be secrets and stay in pipes.
# shellcheck disable=SC2154
# shellcheck shell=sh
socket=$(setting unixsocket)
password=$(setting requirepass)
unset REDISCLI_AUTH
[ -z "$password" ] || export REDISCLI_AUTH="$password"
# RESET logs out, so only a server that lets everybody in answers the last command. Redis 6.0 has no RESET.
printf '%s\n' 'CONFIG GET *' RESET 'ECHO open' | redis-cli --no-raw -s "$socket" 2>/dev/null |
  LC_ALL=C awk -v file=/etc/redis/redis.conf "$config_awk"'
  function plain(value,   count, part, i, unit, all) {
    count = split(tolower(value), part, " ")
    for (i = 1; i <= count; i++) {
      if (part[i] ~ /^[0-9]+[kmg]?b?$/) {
        unit = match(part[i], /[kmg]/) ? index("kmg", substr(part[i], RSTART, 1)) : 0
        match(part[i], /^[0-9]+/)
        part[i] = sprintf("%.0f", substr(part[i], 1, RLENGTH) * (part[i] ~ /b$/ ? 1024 : 1000) ^ unit)
      }
      all = all " " part[i]
    }
    return all
  }
  function report(text) { print text; wrong = 1 }
  NR == 1 && /NOAUTH|NOPERM/ { refused = 1 }
  $0 == "RESET" { reset = 1 }
  $0 == "\"open\"" { open = reset }
  sub(/^ *[0-9]+[)] /, "") { words($0); if (key == "") key = word[1]; else { running[key] = word[1]; key = "" } }
  END {
    if (!NR) report("the server does not answer on its socket")
    else if (open && config["requirepass"] != "") report("the server answers without the password: see the user default in ACL LIST")
    else if (refused && !times["user"] && !times["aclfile"]) report("the server has another password: restart it")
    for (i = 1; i <= names; i++) {
      name = order[i]
      # The server completes or rewrites these.
      if (name ~ /^(dir|client-output-buffer-limit|notify-keyspace-events|oom-score-adj|shutdown-on-.*|latency-tracking-.*)$/) continue
      if (name == "save" && times[name] > 1 || name ~ /^(replica|slave)of$/ && plain(config[name]) == " no one") continue
      if (name in running && plain(running[name]) != plain(config[name]))
        report(name " has another value in the server, as after CONFIG SET: restart the server, or change the data")
    }
    exit wrong
  }'
