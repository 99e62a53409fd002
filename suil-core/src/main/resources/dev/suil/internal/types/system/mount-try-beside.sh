# Fails if $device cannot be mounted with $type and $options. What is mounted at $path stays as it is. If $same is
# set, the device is the mounted one: the kernel may then call it busy, but only after it has accepted the options.
# shellcheck disable=SC2154 # set earlier: $path, $device, $type, $options, $same
# shellcheck shell=sh
beside=$(mktemp -d)
if [ -f "$path" ]; then : >"$beside/point"; else mkdir "$beside/point"; fi
# shellcheck disable=SC2016 # the inner shell expands it
set -- sh -c 'mount -t "$1" -o "$2" "$3" "$4" && { umount "$4" || umount -l "$4"; }' sh \
  "$type" "$options" "$device" "$beside/point"
! unshare -m true 2>/dev/null || set -- unshare -m "$@"
status=0
why=$("$@" 2>&1) || status=$?
{ rmdir "$beside/point" || rm -f "$beside/point"; rmdir "$beside"; } 2>/dev/null || :
case $same:$why in yes:*busy* | yes:*'already mounted'* | yes:*'exclusively opened'*) status=0 ;; esac
if [ $status != 0 ]; then
  echo "$why" >&2
  echo "error: $path cannot be mounted with $options, so the next boot would fail: correct the entry, or add nofail" >&2
  exit 1
fi
