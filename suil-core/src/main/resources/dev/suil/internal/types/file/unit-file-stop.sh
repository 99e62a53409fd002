# Stops and disables $unit before its file goes, unless the file only overrides that of a package.
# shellcheck disable=SC2154 # the caller sets the variable
# shellcheck shell=sh
[ -d /run/systemd/system ] || exit 0
for folder in /usr/lib /lib /usr/local/lib; do
  [ ! -e "$folder/systemd/system/$unit" ] || exit 0
done
case $unit in
  *@.*) systemctl --no-ask-password stop -- "${unit%%@*}@*.${unit##*.}" </dev/null ;;
  *) [ "$(systemctl show -p ActiveState -- "$unit")" = ActiveState=inactive ] ||
    systemctl --no-ask-password stop -- "$unit" </dev/null ;;
esac
systemctl --no-ask-password disable -- "$unit" </dev/null || :
systemctl reset-failed -- "$unit" 2>/dev/null || :
