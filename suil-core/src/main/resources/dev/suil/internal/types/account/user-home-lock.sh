# Gives the folder $kept_home to root. The next new user may get the ID of its owner.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $kept_home
if [ -n "$kept_home" ]; then
  suil_enter "$kept_home"
  chmod 0700 .
  chown 0:0 .
fi
