# Prints those of the options $names that $file has, if $known is yes, or else those that it does not have yet.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
for name in $names; do
  if grep -qsF -e "--$name=" "$file"; then has=yes; else has=no; fi
  [ $has != "$known" ] || echo "$setting.$name is a secret, and every user sees options in the list of processes: give the program a file with it"
done
