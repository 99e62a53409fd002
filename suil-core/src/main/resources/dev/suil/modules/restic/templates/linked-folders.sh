# Prints the links directly in the folders "$@" that lead to a folder outside of them, unless they are in $excluded.
# shellcheck disable=SC2154
# shellcheck shell=sh
wrong=
for folder do
  for link in "${folder%/}"/*/; do
    link=${link%/}
    [ -L "$link" ] || continue
    # Debian has this link, and others in /etc that lead to files of packages.
    case $link in /usr/local/man | /etc/*) continue ;; esac
    target=$(realpath -- "$link")
    for path do
      [ ! -e "$path" ] || path=$(realpath -- "$path")
      case $target/ in "${path%/}"/*) continue 2 ;; esac
    done
    while read -r pattern; do
      # shellcheck disable=SC2254 # a pattern
      case $link in $pattern | */$pattern) continue 2 ;; esac
    done <<END
$excluded
END
    printf '%s\n' "$link leads to $target"
    wrong=yes
  done
done
[ -z "$wrong" ]
