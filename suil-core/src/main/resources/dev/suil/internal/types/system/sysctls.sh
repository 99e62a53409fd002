# `suil_sysctls KEY...` prints for each setting whether it can be changed, and its value.
# shellcheck shell=sh
suil_sysctls() {
  for key do
    shift
    set -- "$@" "/proc/sys/$key"
  done
  {
    for file do
      if [ ! -e "$file" ]; then echo absent
      elif [ -w "$file" ]; then printf 'open %s\n' "$file"
      else printf 'fixed %s\n' "$file"
      fi
    done
    exec grep -s '' /dev/null "$@"
  } | awk '
    /^\// { line[++lines] = $0; next }
    $0 == "absent" || $1 == "open" || $1 == "fixed" { key[++keys] = $0 }
    END {
      for (k = 1; k <= keys; k++) {
        if (($0 = key[k]) == "absent") { print; continue }
        may = $1; start = substr($0, length(may) + 2) ":"; value = ""
        for (i = 1; i <= lines; i++) if (index(line[i], start) == 1) value = value " " substr(line[i], length(start) + 1)
        $0 = value; $1 = $1
        print may " " $0
      }
    }'
}
