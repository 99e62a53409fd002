# Runs a command in a Git tree, as its owner. See OtherUsers.
# shellcheck shell=sh
suil_fixed() (
  while [ "$PWD" != / ]; do
    # shellcheck disable=SC2164 # only root calls this
    cd -P ..
    # shellcheck disable=SC2046 # split into words on purpose
    set -- $(stat -c '%u %a' .)
    # In a folder like /tmp, others cannot replace what belongs to root.
    [ "$1" = 0 ] && { [ $((0$2 & 022)) = 0 ] || [ -k . ]; } || return 1
  done
)
suil_in_tree() {
  # shellcheck disable=SC1007 # empty on purpose
  owner= open= me=$(id -u)
  for file in . .git .git/config .git/hooks .git/info; do
    # shellcheck disable=SC2046 # split into words on purpose
    set -- "$1" $(stat -L -c '%u %a %U' "$file" 2>/dev/null)
    [ "${2:-$me}" = "$me" ] || owner=$4
    [ "$file" = . ] || [ $((0$3 & 022)) = 0 ] || open=$file
  done
  # Otherwise git trusts the trees of the user who called sudo.
  unset SUDO_UID
  if [ -n "$owner" ]; then
    suil_as "$owner" "$1"
  elif [ -n "$open" ]; then
    echo "other users can write to $PWD/$open, so git could run their programs: remove that right" >&2
    return 1
  elif [ "$me" != 0 ] || suil_fixed; then
    sh -c "$1"
  elif unshare -m mount -c --bind . /sys 2>/dev/null; then
    # shellcheck disable=SC2016 # the inner shell expands it
    unshare -m sh -ec 'mount -c --bind . /sys; cd /sys; exec sh -c "$1"' sh "$1"
  else
    echo "another user can replace a folder above $PWD while git works there: put the tree elsewhere, or let it belong to that user" >&2
    return 1
  fi
}
