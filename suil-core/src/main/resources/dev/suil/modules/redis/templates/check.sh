# Checks the file $new. Redis cannot do that, but it stops at a setting that it does not know, such as the one added here.
# shellcheck disable=SC2154
# shellcheck shell=sh
runuser -u redis -- redis-server - --logfile '' --pidfile '' --end-of-file yes 2>&1 <"$new" | awk '
  # Redis repeats the line, which may have a secret.
  /^>>> / { known = $2 == "\047end-of-file"; $0 = $1 " " $2 " ...\047" }
  { said = said "\n" $0 }
  END { if (!known) print said; exit !known }' >&2
