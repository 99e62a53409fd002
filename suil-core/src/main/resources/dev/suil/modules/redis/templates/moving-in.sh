# After config.sh: prints the important settings of a hand-made redis.conf that are not among the names in $declared.
# shellcheck disable=SC2154
# shellcheck shell=sh
is_managed || LC_ALL=C awk -v file=/etc/redis/redis.conf -v declared=" $declared " -v port="$port" "$config_awk"'
  BEGIN {
    usual["dir"] = "/var/lib/redis"; usual["dbfilename"] = "dump.rdb"; usual["databases"] = 16; usual["port"] = port
    usual["unixsocket"] = "/run/redis/redis-server.sock"; usual["appendonly"] = "no"; usual["bind"] = "127.0.0.1 -::1"
    for (i = 1; i <= names; i++) {
      name = order[i]
      if (name != "port" && index(declared, " " name " ") || name == "user" && times[name] == 1 && config[name] ~ /^default /) continue
      if (name in usual ? config[name] != usual[name] : name ~ /^(requirepass|user|aclfile|replicaof|slaveof|masterauth|masteruser|include|loadmodule|rename-command|tls-port|cluster-enabled|maxmemory.*)$/)
        print name
    }
  }'
