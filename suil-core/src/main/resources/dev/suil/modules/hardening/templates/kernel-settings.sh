# Prints the names of the kernel's settings as {"folders":{"net.ipv4.conf.lo":0},"files":[".forwarding .rp_filter "]}.
# Folders with the same files share an entry, because a host can have thousands of interfaces.
# shellcheck shell=sh
cd /proc/sys || exit
{
  ip -6 route
  ip -6 address
  # `sysctl -a` would mount binfmt_misc, and load its kernel module.
  exec find . -path ./fs/binfmt_misc -prune -o -type f -perm -400 -print
} | awk -F / -v router=false '
  # The name of a setting has dots for slashes, and slashes for dots.
  function add(folder, name) {
    gsub(/\./, " ", folder); gsub(/\//, ".", folder); gsub(/ /, "/", folder); gsub(/\./, "/", name)
    if (!(folder in files)) folders[++count] = folder
    files[folder] = files[folder] "." name " "
  }
  $1 != "." { if (/proto ra|mngtmpaddr/) router = "true"; next }
  # A host that gets its IPv6 address from a router must keep listening to it.
  router == "true" && /ipv6.*\/(accept_ra|autoconf|router_solicitations)/ || /["\\]|[^!-~]/ { next }
  { add(substr($0, 3, length($0) - length($NF) - 3), $NF) }
  END {
    while ((getline line <"/proc/mounts") > 0) if (index(line, " /proc/sys/fs/binfmt_misc ")) mounted = 1
    if (mounted) add("fs/binfmt_misc", "status")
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
