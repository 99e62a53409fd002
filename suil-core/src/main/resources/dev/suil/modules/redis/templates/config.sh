# Reads the configuration of the server from its files, which may be older than the data of the module.
# shellcheck shell=sh
# shellcheck disable=SC2016,SC2034 # a program for awk
config_awk='
  # Splits a line as Redis does. redis-cli quotes its answers in the same way.
  function words(line,   count, quote, c, i) {
    split("", word)
    for (i = 1; i <= length(line); i++) {
      c = substr(line, i, 1)
      if (!quote && c ~ /[ \t\r]/) continue
      count++
      for (word[count] = ""; i <= length(line) && (quote || c !~ /[ \t\r]/); c = substr(line, ++i, 1)) {
        if (c == quote) { quote = ""; continue }
        if (!quote && (c == "\"" || c == "\047")) { quote = c; continue }
        if (c == "\\" && (quote == "\"" || quote && substr(line, i + 1, 1) == quote)) {
          c = substr(line, ++i, 1)
          if (substr(line, i, 3) ~ /^x[0-9a-fA-F][0-9a-fA-F]/) { c = sprintf("%c", digit(line, i + 1) * 16 + digit(line, i + 2)); i += 2 }
          else if (index("nrtba", c)) c = substr("\n\r\t\b\a", index("nrtba", c), 1)
        }
        word[count] = word[count] c
      }
    }
    return count
  }
  function digit(line, at) { return index("123456789abcdef", tolower(substr(line, at, 1))) }
  function load(file,   line, count, name, i) {
    while ((getline line <file) > 0) {
      if (line ~ /^[ \t]*#/ || !(count = words(line))) continue
      name = tolower(word[1])
      if (!times[name]++) order[++names] = name
      config[name] = word[2]
      for (i = 3; i <= count; i++) config[name] = config[name] " " word[i]
      if (name == "include") load(word[2])
    }
    close(file)
  }
  BEGIN { load(file) }'
# Arguments: the name, and the file if it is not the one of the server.
setting() { LC_ALL=C awk -v file="${2:-/etc/redis/redis.conf}" -v name="$1" "$config_awk"' BEGIN { print config[name] }'; }
is_managed() { suil_wrote /etc/redis/redis.conf; }
