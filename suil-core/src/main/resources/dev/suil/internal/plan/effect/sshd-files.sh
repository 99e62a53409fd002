# Prints PATH:NUMBER:TEXT for each setting in the files that sshd reads, or would read with the usual Include.
# shellcheck shell=sh
set -- /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*.conf
for _ in 1 2; do
  # shellcheck disable=SC2046 # the patterns are expanded on purpose
  set -- "$@" $(cat "$@" 2>/dev/null | awk 'tolower($1) == "include" {
    for (i = 2; i <= NF && $i !~ /^#/; i++) { gsub(/"/, "", $i); print ($i ~ /^\// ? "" : "/etc/ssh/") $i } }')
done
# The values of variables may be secret, and no rule needs them.
grep -sHn '^[[:space:]]*[^#[:space:]]' "$@" | sed 's/^\([^:]*:[0-9]*:[[:space:]]*[Ss]et[Ee]nv\).*/\1/' | sort -u
