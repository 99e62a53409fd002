# After kept.sh and suil/refuse.sh: prints the login methods that the data switches on, and that no AuthenticationMethods
# admits. It refuses them, unless the host already has the same.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $main, $new, $sshd_settings; $switched_on has the keywords
blocks() { sed -n '/^[[:space:]]*Match[[:space:]=]/I,$p'; }

is_idle() { # KEYWORD CONFIGURATION
  case $1 in [Pp]*) method=password ;; *) method=keyboard-interactive ;; esac
  answer=$(new=$2 sh -c "$sshd_settings" sh -dd -f /dev/stdin) || return
  # sshd's answer is for a connection that no Match block fits.
  ! {
    echo "$answer"
    printf '%s\n' "$2" | blocks
    echo "$answer" | sed -n 's/^include //p' | while read -r file; do blocks <"$file"; done
  } | grep -qiE "^[[:space:]]*AuthenticationMethods[[:space:]=].*(any|$method)"
}

for keyword in $switched_on; do
  is_idle "$keyword" "$new" || continue
  text="$keyword has no effect, because AuthenticationMethods lacks $method; set that beside it, for example to 'any', or to 'publickey,$method' for both"
  if is_taken_over && grep -qiE "^ *$keyword (yes|true|on)\$" "$main" && is_idle "$keyword" "$(cat "$main")"; then
    echo "$text"
  else
    echo "$text" | suil_refuse
  fi
done
