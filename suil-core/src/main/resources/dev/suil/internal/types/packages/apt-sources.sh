# Prints each file with apt's sources, in the order in which apt reads them. See AptSources.
# shellcheck shell=sh
LC_ALL=C
for file in /etc/apt/sources.list /etc/apt/sources.list.d/*; do
  case $file in *[!A-Za-z0-9_./:-]*) continue ;; *.list | *.sources) ;; *) continue ;; esac
  [ ! -f "$file" ] || awk 'FNR == 1 { print "file " FILENAME } { print "| " $0 }' "$file" 2>/dev/null || :
done
echo end
