# Prints the paths of the backup that do not exist. With $mistaken=yes, only those that are no default and in no snapshot;
# else only the others. A replaced host gets the paths of its snapshots back from the restore.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $mistaken, $node
# shellcheck disable=SC1091 # a file of the host
missing=
[ ! -e /etc/restic/paths ] || while IFS= read -r path; do
  [ ! -e "${path:-/}" ] || continue
  unknown=yes
  case $path in
    /etc | /home | /root | /srv | /usr/local | /var/lib/app) unknown=no ;;
    *)
      # The path may be a secret, so it is in no argument. A repository that does not answer proves nothing.
      snapshots=${snapshots:-$(set -a && . /etc/restic/environment && timeout 15 restic snapshots --no-lock --json --host "$node" 2>/dev/null)}
      case $snapshots in '' | *"\"${path%/}\""*) unknown=no ;; esac
      ;;
  esac </dev/null
  [ $unknown != "$mistaken" ] || { printf '%s\n' "$path"; missing=yes; }
done </etc/restic/paths
[ -z "$missing" ]
