# Succeeds if nothing is mounted at $path, and the folder has entries. $field is the path as the kernel prints it.
# shellcheck disable=SC2154 # the caller sets both
# shellcheck shell=sh
suil_hides() {
  while read -r _ at _; do [ "$at" != "$field" ] || return 1; done </proc/self/mounts
  for entry in "$path"/* "$path"/.[!.]* "$path"/..?*; do
    if [ -e "$entry" ] || [ -L "$entry" ]; then return 0; fi
  done
  return 1
}
# Succeeds if the folder has files, and the file system of the fstab entry $1 is not known to have any. Without $1, it
# takes the entry from /etc/fstab. It mounts only local file systems, read-only, and where no other process sees it.
suil_hides_data() (
  [ -n "$1" ] || set -- "$(field=$field awk '$1 !~ /^#/ && $2 == ENVIRON["field"] { entry = $0 } END { print entry }' /etc/fstab)"
  set -f
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $1 '' '' '' ''
  device=$(printf %s "$1" | sed 's/\\040/ /g; s/"//g') options=ro,$4,ro
  case $3 in tmpfs | ramfs | overlay | hugetlbfs) exit 1 ;; esac
  [ -n "$(find "$path/" -xdev ! -type d | head -n 1)" ] || exit 1
  case $options in *,bind,* | *,rbind,*) [ -z "$(find "$device/" -xdev ! -type d | head -n 1)" ]; exit ;; esac
  case $device in //*) exit 0 ;; /* | UUID=* | LABEL=* | PARTUUID=* | PARTLABEL=*) ;; *) exit 0 ;; esac
  # Even a read-only mount would replay the journal.
  case $3 in ext[34] | xfs) options=$options,norecovery ;; esac
  # shellcheck disable=SC2016 # the inner shell expands them
  ! unshare -m sh -c 'mount -n -t "$1" -o "$2" "$3" "$4" && [ -n "$(find "$4/" -xdev ! -type d | head -n 1)" ]' \
    sh "$3" "$options" "$device" "$path"
)
