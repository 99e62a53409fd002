# Functions that put changes on the disk, shared by the apply and the undo.
# shellcheck shell=sh

# Writes out the file systems of these paths. Fails only if the root file system cannot be written.
suil_flush() {
  suil_unflushed=$(sync -f "$@" 2>&1) && return 0
  case $suil_unflushed in
    *"'/': Input/output error"*) echo 'the changes did not reach the disk: Input/output error'; return 1 ;;
    *) sync ;;
  esac
}

# Writes out every local file system. A plain sync would also wait for network servers, and for other containers.
suil_flush_all() {
  set -- /
  suil_disks=' '
  while read -r suil_disk suil_at suil_type suil_options _; do
    case $suil_disks in *" $suil_disk "*) continue ;; esac
    case $suil_options:$suil_disk:$suil_type in rw*:/dev/*:* | rw*:zfs | rw*:ubifs) ;; *) continue ;; esac
    case $suil_at in *\\*) suil_at=$(printf '%b' "$suil_at") ;; esac
    [ -r "$suil_at" ] || continue
    suil_disks="$suil_disks$suil_disk "
    [ "$suil_at" = / ] || set -- "$@" "$suil_at"
  done </proc/self/mounts
  suil_flush "$@"
}

# Writes out single files.
suil_flush_files() { sync "$@" 2>/dev/null || :; }
