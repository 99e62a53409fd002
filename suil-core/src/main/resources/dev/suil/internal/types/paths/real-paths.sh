# Prints two names for each argument: with the home in place of ~NAME, and without links. A link that another user can
# change is not followed, or that user could protect any file from a purge.
# A user who does not exist yet has the home that useradd would create.
# shellcheck shell=sh
suil_homes() {
  exec awk -F : '
    BEGIN { for (i = 2; i < ARGC; i++) { path[i] = ARGV[i]; ARGV[i] = "" } }
    !(("~" $1) in home) { home["~" $1] = $6 }
    END { for (i = 2; i < ARGC; i++) if (path[i] ~ /^~/) { split(path[i], part, "/"); print home[part[1]] } }
  ' /etc/passwd "$@"
}
suil_home() {
  IFS= read -r home || exit 1
  [ -z "$home" ] || return 0
  home=$(getent passwd -- "$1" 2>/dev/null | cut -d : -f 6)
  [ -z "$home" ] || return 0
  home=$(sed -n 's/^HOME=//p' /etc/default/useradd 2>/dev/null)
  home=${home:-/home}/$1
}
suil_leads() {
  if [ -d "$1" ]; then suil_enter "$1"; printf %s "${PWD%/}"; else suil_real "$1"; fi
}
printf 'at '
suil_homes "$@" | for path do
  if [ "${path#/}" = "$path" ]; then
    user=${path%%/*}
    suil_home "${user#?}"
    home=/${home#/}
    path=${home%/}${path#"$user"}
  fi
  real=$path rest=
  until suil_is "${real:-/}"; do
    rest=/${real##*/}$rest real=${real%/*}
  done
  # A plain file is where its folder is.
  if [ -f "$real" ] && [ ! -L "$real" ]; then rest=/${real##*/}$rest real=${real%/*}; fi
  if ! cd -P "${real:-/}" 2>/dev/null || [ "${PWD%/}" != "$real" ]; then
    if to=$(suil_leads "$real" 2>/dev/null && echo .); then real=${to%.}; fi
  fi
  real=$real$rest
  printf '%s\0%s\0' "${path:-/}" "${real:-/}"
done | base64 | tr -d '\n'
echo
