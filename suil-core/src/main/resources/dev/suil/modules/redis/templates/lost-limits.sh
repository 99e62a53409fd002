# After config.sh: prints the access rules of a hand-made redis.conf that are not among the names in $declared.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
is_managed || LC_ALL=C awk -v file=/etc/redis/redis.conf -v declared=" $declared " "$config_awk"'
  BEGIN {
    for (i = 1; i <= names; i++) {
      name = order[i]
      if (name !~ /^(requirepass|user|aclfile|rename-command)$/ || config[name] == "" || index(declared, " " name " ")) continue
      # CONFIG REWRITE adds this line.
      if (name == "user" && times[name] == 1 && config[name] ~ /^default on .*~\* (&\* )?\+@all$/ &&
          (config[name] ~ / nopass / || config["requirepass"] != "" || index(declared, " requirepass "))) continue
      print "redis.conf has " name ": to keep it, set redis." (name == "requirepass" ? "password" : "settings." name) \
        "; to drop it, set redis.drop: [" name "]"
    }
  }'
