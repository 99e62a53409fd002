# Gives the closed account $name the settings of a new one.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $system
suil_default() {
  # The password of a system user does not age.
  if [ -n "$system" ] || [ ! -f /etc/login.defs ]; then echo -1; return; fi
  awk -v key="$1" '$1 == key { days = $2 } END { print (days == "" ? -1 : days) }' /etc/login.defs
}
# Since shadow 4.20, a password has no minimum age.
case $(chage --help 2>&1) in *--mindays*) chage -m "$(suil_default PASS_MIN_DAYS)" -- "$name" ;; esac
chage -E -1 -I -1 -d "$(($(date +%s) / 86400))" -M "$(suil_default PASS_MAX_DAYS)" \
  -W "$(suil_default PASS_WARN_AGE)" -- "$name"
usermod -c '' -s "$(useradd -D | sed -n 's/^SHELL=//p')" -- "$name"
