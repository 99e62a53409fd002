# Questions about the user $1, whose home changes from $2 to $3. Needs stage.sh.
# shellcheck shell=sh
suil_is_shared() { user=$1 folder=$2 awk -F : '$1 != ENVIRON["user"] && $6 == ENVIRON["folder"] { found = 1 } END { exit !found }' /etc/passwd; }
# Succeeds if the old home is the user's alone, and has more than the unchanged files of /etc/skel.
suil_leaves_files() {
  [ -d "$2" ] && [ "$(stat -L -c %u "$2")" = "$(id -u -- "$1")" ] || return 1
  [ "$(readlink -f "$2")" != "$(readlink -f "$3")" ] || return 1
  ! suil_is_shared "$1" "$2" && ! suil_is_shared "$1" "$3" || return 1
  cd -P "$2" || return 1
  find . -xdev ! -type d | {
    while IFS= read -r file; do
      if [ -L "$file" ]; then
        [ "$(readlink "$file")" = "$(readlink "/etc/skel/$file")" ] || exit 0
      else
        [ -f "$file" ] && [ -f "/etc/skel/$file" ] && timeout 10 cmp -s "$file" "/etc/skel/$file" || exit 0
      fi
    done
    exit 1
  }
}
# Succeeds if the new home is missing, and root cannot make it safely.
suil_is_unsafe() { ! suil_is "$3" && ! suil_alone "$3" ''; }
