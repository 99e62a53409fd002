# `suil_chown OWNERS FILE...` is chown, but keeps capabilities. It also keeps the setuid and setgid bits, unless the
# program would then run as another user or group.
# shellcheck shell=sh
suil_chown() (
  owners=$1
  shift
  for program do
    program=./$program
    had=$(stat -c %a "$program") user=$(stat -c %u "$program") group=$(stat -c %g "$program")
    rights=$(getcap "$program" 2>/dev/null) || :
    rights=${rights#"$program "}
    chown -h "$owners" "$program"
    [ $((0$had & 04000)) = 0 ] || [ "$user" != "$(stat -c %u "$program")" ] || chmod u+s "$program"
    [ $((0$had & 02000)) = 0 ] || [ "$group" != "$(stat -c %g "$program")" ] || chmod g+s "$program"
    [ -z "$rights" ] || setcap "${rights#= }" "$program"
  done
)
