# Prints the names of the kernel's settings as {"folders":{"net.ipv4.conf.lo":0},"files":[".forwarding .rp_filter "]}.
# Folders with the same files share an entry, because a host can have thousands of interfaces.
# shellcheck shell=sh
cd /proc/sys || exit
router=false
! { ip -6 route; ip -6 address; } | grep -qE 'proto ra|mngtmpaddr' || router=true
{
  # `sysctl -a` would mount binfmt_misc, and load its kernel module.
  find . -path ./fs/binfmt_misc -prune -o -type f -perm -400 -print
  ! grep -q ' /proc/sys/fs/binfmt_misc ' /proc/mounts || echo ./fs/binfmt_misc/status
} | tr ./ /. | awk -F . -v router=$router '
  # A host that gets its IPv6 address from a router must keep listening to it.
  router == "true" && /ipv6.*\.(accept_ra|autoconf|router_solicitations)/ || /["\\]|[^!-~]/ { next }
  {
    folder = substr($0, 3, length($0) - length($NF) - 3)
    if (!(folder in files)) folders[++count] = folder
    files[folder] = files[folder] "." $NF " "
  }
  END {
    size = 0
    printf "{\"router\":%s,\"folders\":{", router
    for (i = 1; i <= count; i++) {
      names = files[folders[i]]
      if (!(names in entry)) { entry[names] = size; lists[size++] = names }
      print (i > 1 ? "," : "") "\"" folders[i] "\":" entry[names]
    }
    print "},\"files\":["
    for (i = 0; i < size; i++) print (i ? "," : "") "\"" lists[i] "\""
    print "]}"
  }'
