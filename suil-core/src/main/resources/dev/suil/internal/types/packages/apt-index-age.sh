# Tests the age of apt's index. See AptIndex.
# shellcheck shell=sh
suil_is_old() {
  for list in /var/lib/apt/lists/*_Packages*; do break; done
  updated=$(stat -c %Y /var/lib/apt/lists/partial 2>/dev/null) && [ -e "$list" ] || return 0
  [ $(($(date +%s) - updated)) -ge "${1:-9999999999}" ]
}
