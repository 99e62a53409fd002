# `suil_needs NAME` prints what else the removal of a package takes away, by rpm's test. `needs` marks a package that depends
# on it, also through others. `holds` marks a file that a program wrote, and that rpm would delete.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
suil_needs() {
  echo "of $1"
  rpm -q --quiet -- "$1" || return 0
  until said=$(rpm -e --test --allmatches -- "$@" 2>&1 </dev/null); do
    count=$#
    for other in $(printf '%s\n' "$said" | sed -n 's/.* is needed by (installed) //p' | sed 's/-[0-9]*:/-/' | sort -u); do
      other=$(rpm -q --qf '%{NAME}' -- "$other") || exit 1
      case " $* " in *" $other "*) ;; *) echo "needs $other"; set -- "$@" "$other" ;; esac
    done
    [ $# -gt "$count" ] || { echo "$said" >&2; exit 1; }
  done
  rpm -q --qf '[%{FILEFLAGS:fflags} %{FILENAMES}\n]' -- "$@" | sed -n 's/^[a-z]*g[a-z]* //p' |
    grep -vE '^/(usr|run|var/(run|lock|log|cache))/' |
    while IFS= read -r file; do [ -L "$file" ] || [ ! -f "$file" ] || [ ! -s "$file" ] || echo "holds $file"; done
}
