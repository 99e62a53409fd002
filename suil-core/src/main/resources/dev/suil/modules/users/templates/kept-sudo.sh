# Names each of $names whom sudo allows any command, and the files that mention the person or a group of theirs.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $names
for name in $names; do
  LC_ALL=C sudo -l -U "$name" 2>/dev/null | grep -q '^ *(' || continue
  words=$(echo "$name"; for group in $(id -nG -- "$name"); do echo "%$group"; done)
  files=$(for file in /etc/sudoers /etc/sudoers.d/*; do
    ! grep -sv '^[[:space:]]*\(#\|Defaults\)' "$file" | grep -qwF -e "$words" || printf ' %s' "$file"
  done)
  echo "$name can still use sudo${files:+, because of$files}"
done | suil_refuse
