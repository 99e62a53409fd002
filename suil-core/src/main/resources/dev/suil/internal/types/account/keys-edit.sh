# Writes the keys of $old to $tmp, with the changes in $in. The first input line says whether the edit is exact. Each
# later line starts with a sign that selects the action.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $in, $old, $tmp
if [ "$in $old" = '- /dev/null' ]; then
  while IFS= read -r line; do
    # dash reports any failed write as "I/O error". cat gives the reason, such as a full disk.
    case $line in +*) printf '%s\n' "${line#+}" 2>/dev/null || { printf '%s\n' "$line" | cat; exit 1; } ;; esac
  done >"$tmp"
else
  suil_keys=$(awk '
  FNR == NR && NR == 1 { exact = /exact/; next }
  FNR == NR && /^-/ { removed[substr($0, 2)]; next }
  FNR == NR { line[++n] = substr($0, 2); added[line[n]]; next }
  $0 in removed { next }
  exact && !/^[ \t\r]*(#|$)/ && !($0 in added) { next }
  { print; there[$0] }
  END { for (i = 1; i <= n; i++) if (!(line[i] in there)) print line[i] }
' "$in" "$old" && echo .) || exit
  # BusyBox's awk does not report a full disk, and all keys would be lost.
  printf '%s' "${suil_keys%.}" | cat >"$tmp"
fi
