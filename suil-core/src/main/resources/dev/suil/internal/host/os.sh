# Prints os-release, and the machine's architecture and the limits of a simulated host in extra lines.
if [ -r /etc/os-release ]; then
  cat /etc/os-release
elif [ -r /usr/lib/os-release ]; then
  cat /usr/lib/os-release
fi
printf '\nSUIL_ARCH=%s\n' "$(uname -m)"
printf 'SUIL_LIMITS=%s\n' "${SUIL_NODE_LIMITS:-}"
