# Reads a tree. If that fails, the answer only says that the tree exists; the operation reports the reason.
# shellcheck shell=sh
suil_read() {
  answer=$(
    exec 2>/dev/null </dev/null
    [ ! -d "$1" ] || suil_enter "$1"
    [ -e .git ] || cd /
    # shellcheck disable=SC2154 # set earlier: $suil_functions
    suil_in_tree "$suil_functions$2"
  ) && printf '%s\n' "$answer" ||
    printf 'url \nhead %s\nlocal \nremote \nchanged \n' "$([ ! -e "$1/.git" ] || echo none)"
}
