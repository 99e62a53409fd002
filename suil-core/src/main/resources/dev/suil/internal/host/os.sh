# Prints os-release, and the machine's architecture and the limits of a simulated host in extra lines.
for file in /etc/os-release /usr/lib/os-release; do
  [ -r $file ] || continue
  while IFS= read -r line || [ -n "$line" ]; do printf '%s\n' "$line"; done <$file
  break
done
printf '\nSUIL_ARCH=%s\n' "$(uname -m)"
printf 'SUIL_LIMITS=%s\n' "${SUIL_NODE_LIMITS:-}"
