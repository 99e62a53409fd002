# Prints those of the settings $names that nginx.conf has with a # that starts a comment, if $known is yes, or else the others.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
for name in $names; do
  if grep -qsE "^ *$name( [^\"';]*)? #" /etc/nginx/nginx.conf; then has=yes; else has=no; fi
  [ $has != "$known" ] || echo "nginx reads the rest of $name after # as a comment: put the value in quotes"
done
