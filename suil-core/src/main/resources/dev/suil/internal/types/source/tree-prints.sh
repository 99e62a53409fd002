# `suil_print FOLDER LAST` prints `absent`, `empty`, or a digest of the names, sizes and times of the files in FOLDER. It is
# followed by `newer` if a file was written after the file LAST. Of Git's own files, only the references count.
# shellcheck shell=sh
suil_print() (
  if [ ! -d "$1" ] || [ -L "$1" ]; then echo absent; exit; fi
  cd "$1" || exit 1
  [ -n "$(ls -A)" ] || { echo empty; exit; }
  files=$(
    find . -xdev -name .git -type d -prune -o -type d -print -o -exec stat -c '%n %s %Y' {} + &&
      { [ ! -d .git/refs ] || find .git/refs -path .git/refs/remotes -prune -o -type f -exec cksum {} +; }
  ) || exit 1
  printf '%s' "$(printf '%s\n' "$files" | LC_ALL=C sort | sha256sum | cut -c 1-32)"
  [ -e "$2" ] && [ -z "$(find . -xdev -name .git -prune -o ! -type d -newer "$2" -print)" ] || printf ' newer'
  echo
)
