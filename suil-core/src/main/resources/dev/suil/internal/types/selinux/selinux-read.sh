# `suil_read KIND NAME VARIANT TYPE PATH` prints a line for a setting. See SelinuxStates.
# shellcheck shell=sh
fs=/sys/fs/selinux
booleans='' ports=''
suil_read() {
  [ -e $fs/enforce ] || { echo off; return; }
  own=$(suil_local "$@")
  stored=$own now='' known=yes tools=yes
  if [ "$1" = boolean ]; then
    command -v setsebool >/dev/null || tools=no
    suil_boolean "$2"
  else
    command -v semanage >/dev/null || tools=no
    [ -z "$4" ] || suil_valid "system_u:object_r:$4:s0" || suil_valid "system_u:object_r:$4" || known=no
    [ "$1" != port ] || [ -n "$own" ] || [ -z "$4" ] || [ $tools = no ] || suil_port "$2" "$3"
    [ -z "$5" ] || [ -z "$own" ] || suil_mislabelled "$5"
  fi
  echo "on $tools $known ${own:--} ${stored:--} ${now:--}"
}
suil_valid() { printf %s "$1" >$fs/context; } 2>/dev/null
suil_boolean() {
  [ -e "$fs/booleans/$1" ] || { known=no; return; }
  read -r now _ <"$fs/booleans/$1"
  case $now in 1) now=on ;; *) now=off ;; esac
  [ -z "$own" ] && command -v semanage >/dev/null || return 0
  [ -n "$booleans" ] || booleans=$(LC_ALL=C semanage boolean -l -n </dev/null 2>/dev/null)
  stored=$(printf '%s\n' "$booleans" | awk -v name="$1" '{ gsub(/[(,)]/, " ") } $1 == name { print $3; exit }')
}
# The narrowest range that has the ports decides.
suil_port() {
  [ -n "$ports" ] || ports=$(LC_ALL=C semanage port -l -n </dev/null 2>/dev/null)
  stored=$(printf '%s\n' "$ports" | awk -v low="${1%-*}" -v high="${1#*-}" -v protocol="$2" '
    $2 == protocol {
      for (i = 3; i <= NF; i++) {
        n = split($i, range, "-"); from = range[1] + 0; to = range[n] + 0
        if (from <= low + 0 && to >= high + 0 && (type == "" || to - from < width)) { type = $1; width = to - from }
      }
    }
    END { print type }')
}
suil_mislabelled() {
  [ "$(readlink -e -- "$1")" = "$1" ] && is=$(stat -c %C -- "$1") && wanted=$(matchpathcon -n "$1") || return 0
  is=$(suil_type "$is")
  # A file system without labels, such as NFS, has one type for all files.
  case $is:$wanted in nfs_t:* | cifs_t:* | dosfs_t:* | fusefs_t:* | *'<<none>>') return 0 ;; esac
  [ "$is" = "$(suil_type "$wanted")" ] || now=$is
} 2>/dev/null
