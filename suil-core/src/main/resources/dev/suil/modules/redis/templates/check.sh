# Checks the file $new. Redis cannot do that, but it stops at a setting that it does not know, such as the one added here.
# shellcheck disable=SC2154
# shellcheck shell=sh
runuser -u redis -- redis-server - --logfile '' --pidfile '' --end-of-file yes 2>&1 <"$new" | awk '
  # Redis repeats the line, which may have a secret.
  sub(/^([0-9][^>]* # )?>>> /, "") {
    if ($1 == "\047end-of-file") { reached = 1; next }
    wrong = 1; $0 = "the line " $1 " ...\047 is refused"
  }
  NF && !/ [*] |Reading/ { said = said $0 "\n" }
  END { if (reached && !wrong) exit; ORS = ""; print said; exit 1 }' >&2
