# More functions for the shell of apply.sh: they run an operation whose input is too large for a variable. The input
# comes on the shell's own standard input. That is safe because suil sends only what feed asks for, and no command until
# the operation has ended. See Transfer.
# shellcheck shell=sh disable=SC2154,SC2016,SC2034

# Copies exactly $1 bytes. dd is faster than head, but not every dd can count bytes.
if dd iflag=count_bytes,fullblock status=none count=1 </dev/null >/dev/null 2>&1; then
  take() { dd iflag=count_bytes,fullblock status=none bs=65536 count="$1"; }
else
  take() { head -c "$1"; }
fi

# Prints the input. Descriptor 5 comes from suil, and 6 goes to suil. On 7, run gets '<' at the start, and '>' if no
# input is left unread.
feed() {
  ask='more'
  trap '' PIPE # a lost connection must not end the input
  printf '<' >&7
  # The operation waits for suil, so a lost connection must start the undo.
  idle
  while printf '\n%s %s %s\n' "$frame_mark" "$ask" "$op_number" >&6 && read -r from length && [ "$from" = "$frame_mark" ]; do
    alive
    true >"$locks/input.moved"
    case $length in
      end) kill -0 "$$" || break; busy; printf '>' >&7; return ;;
      stop) printf '>' >&7; break ;;
    esac
    take "$length" | { cat || { cat >/dev/null; false; }; } || ask=enough
  done <&5
  # The operation must not take a part for the whole. So its input stays open until it is stopped.
  true >"$locks/input.stop"
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do
    [ -e "$locks/input.stop" ] || break
    sleep 1
  done
} 2>/dev/null

# Waits for $1 seconds in which no input arrives, or until feed gives up. $4 is the start of the names of its files.
until_stalled='left=$1
while [ "$left" -gt 0 ] && [ ! -e "$4.stop" ] && sleep 1; do
  if [ -e "$4.moved" ]; then rm -f "$4.moved"; left=$1; else left=$((left - 1)); fi
done'

perform_fed() {
  feed | {
    listing 5<&- 6>&- 7>&-
    status=$?
    rm -f "$locks/input.stop" "$locks/input.moved"
    exit "$status"
  }
}

# Like run. The time limit starts again whenever input arrives.
run_fed() {
  rm -f "$locks/input.stop"
  fed=yes patience=$until_stalled
  run
  fed='' patience=$until_late
}
