# For each group in the arguments, prints its members, the users whose primary group it is, and some of its files.
# shellcheck shell=sh
for name; do
  entry=$(awk -F : -v name="$name" '$1 == name { print $3 ":" $4; exit }' /etc/group)
  echo "members:${entry#*:}"
  echo "primary:$(awk -F : -v gid="${entry%%:*}" 'gid != "" && $4 == gid { printf "%s,", $1 }' /etc/passwd)"
  [ -z "$entry" ] ||
    { echo /; awk '$1 ~ /^\/dev\// || $3 == "zfs" { gsub(/\\040/, " ", $2); print $2 }' /proc/mounts; } | sort -u |
    while IFS= read -r mount; do
      find "$mount" -xdev -group "${entry%%:*}" 2>/dev/null </dev/null
    done | head -n 100 | sed 's/^/file:/'
  echo end
done
