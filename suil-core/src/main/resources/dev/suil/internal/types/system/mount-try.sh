# Fails if $path cannot be mounted. Leaves it unmounted.
# shellcheck shell=sh
suil_try() {
  if unshare -m true 2>/dev/null; then
    # shellcheck disable=SC2154 # set earlier: $path
    unshare -m mount "$path"
  else
    mount "$path" && umount "$path"
  fi
}
suil_make "$path"
suil_try ||
  suil_fail "$path cannot be mounted, so the next boot would fail: add nofail or noauto to its options"
