# Prints facts of the machine as lines of name=value. A repeated name makes a list. Do not add values that differ at
# every reading: a template that uses one would change the node at every run.
one() {
  [ -z "$2" ] || printf '%s=%s\n' "$1" "$2"
}

own=$(uname -n)
one hostname "$own"
read -r kernel 2>/dev/null </proc/sys/kernel/osrelease || kernel=$(uname -r)
one kernel "$kernel"

cpus=$(getconf _NPROCESSORS_ONLN 2>/dev/null) || cpus=$(grep -c '^processor' /proc/cpuinfo 2>/dev/null)
one cpus "$cpus"

while read -r name value unit; do
  case $name in
    MemTotal:) one memory "$((value / 1024))" && break ;;
  esac
done 2>/dev/null </proc/meminfo

# Prints the first name with a dot from the line for this host, in the format of /etc/hosts. Fails without such a line.
dotted() {
  while read -r address names; do
    case $address in '#'*) continue ;; esac
    set -f
    # shellcheck disable=SC2086 # split into names
    set -- ${names%%#*}
    set +f
    case " $* " in *" $own "* | " $own."*) ;; *) continue ;; esac
    for name; do
      case $name in *.*) one fqdn "$name" && return ;; esac
    done
    one fqdn "$1" && return
  done
  return 1
}
# A name server that does not answer leaves the name unknown: a guess would change files.
# The shell would need minutes for a long list of blocked names.
if ! dotted <<END
$(exec grep -F -e "$own" /etc/hosts 2>/dev/null)
END
then
  case $own in
    *.*) one fqdn "$own" ;;
    *)
      found=$(timeout 1 getent hosts "$own" 2>/dev/null)
      case $? in 124 | 143) ;; *) printf '%s\n' "$found" | dotted || one fqdn "$own" ;; esac
      ;;
  esac
fi

# Prints the route that the kernel takes to a public address, and sets $source. Nothing is sent.
route() {
  source=
  # shellcheck disable=SC2046 # split into words
  set -- "$1" $(ip "-$1" route get "$2" 2>/dev/null)
  version=$1
  while [ $# -gt 1 ]; do
    case $1 in
      via) [ "$2" = inet6 ] || one "ipv$version.gateway" "$2" ;;
      dev) one "ipv$version.interface" "$2" ;;
      src) source=$2 && one "ipv$version.address" "$2" ;;
    esac
    shift
  done
}

if command -v ip >/dev/null 2>&1; then
  route 4 8.8.8.8 && source4=$source
  route 6 2001:4860:4860::8888
  while read -r number device family address rest; do
    case $family in
      inet | inet6) one addresses "${address%%/*}" ;;
    esac
    case $address in
      "$source4"/*) one ipv4.prefix "${address#*/}" ;;
      "$source"/*) one ipv6.prefix "${address#*/}" ;;
    esac
  done <<END
$(ip -o addr show scope global 2>/dev/null)
END
else
  for address in $(hostname -I 2>/dev/null); do
    one addresses "$address"
  done
fi

virtualisation=$(systemd-detect-virt 2>/dev/null) || virtualisation=${virtualisation:-}
one virtualisation "$virtualisation"

# The init system that started the machine, not one that is only installed. A container without an init system has none.
if [ -e /run/openrc/softlevel ]; then
  one init openrc
elif [ -d /run/systemd/system ]; then
  one init systemd
fi

awk '$1 ~ /^\// || $3 ~ /^(nfs|nfs4|cifs|zfs)$/ { print "mounts=" $2 }' /proc/mounts 2>/dev/null
:
