# `suil_upgrades AGE OPTIONAL [OPTION]` prints the packages that an upgrade would change.
# shellcheck shell=sh
suil_upgrades() {
  # shellcheck disable=SC2086 # split into words on purpose
  if suil_usable_index "$1" "$2" all && steps=$(suil_with apt-get -s upgrade --with-new-pkgs $3); then
    printf '%s\n' "$steps" | awk '
      $1 == "Inst" && $3 ~ /^\[/ { print "is\t" $2 "\t" substr($3, 2, length($3) - 2) "\t" substr($4, 2) }
      $1 == "Inst" && $3 ~ /^\(/ { print "is\t" $2 "\t\t" substr($3, 2) }
      $1 == "Remv" { print "is\t" $2 "\t" substr($3, 2, length($3) - 2) "\t" }'
  else
    echo unknown
  fi
  echo end
}
