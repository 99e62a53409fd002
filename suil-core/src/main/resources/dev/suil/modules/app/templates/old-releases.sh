# Keeps three releases of each of $apps that has a new one running. Those that have run go before those that never did.
# shellcheck disable=SC2154,SC2010,SC2012 # versions are simple words
# shellcheck shell=sh
for app in $apps; do
  if ! cd "/opt/$app/releases" 2>/dev/null || ! systemctl -q is-active "$app"; then continue; fi
  current=$(basename "$(readlink ../current)") list=/var/lib/app/.$app.releases
  if [ -z "$current" ] || [ "$current" = "$(head -n 1 "$list" 2>/dev/null)" ]; then continue; fi
  kept=$({ echo "$current"; cat "$list" 2>/dev/null; ls -t; } | awk '!seen[$0]++' | head -n 3)
  echo "$kept" >"$list"
  ls | grep -vxF "$kept" | xargs -r rm -rf
done
