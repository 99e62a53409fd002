# Prints os-release, and the machine's architecture and the limits of a simulated host in extra lines.
for file in /etc/os-release /usr/lib/os-release; do
  [ -r $file ] || continue
  head -c 65536 $file
  break
done
printf '\nSUIL_ARCH=%s\n' "$(uname -m)"
printf 'SUIL_LIMITS=%s\n' "${SUIL_NODE_LIMITS:-}"
