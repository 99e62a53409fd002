# Prints packages that dpkg has left half installed.
# shellcheck shell=sh
suil_states() { dpkg-query -W -f '${db:Status-Status} ${binary:Package}\n'; }
suil_half() {
  half=$(suil_states | sed -n -e 's/^half-[a-z]* //p' -e 's/^unpacked //p' | tr '\n' ' ')
  [ -z "$half" ] || echo "left behind: ${half% }, half installed; see dpkg --audit"
}
