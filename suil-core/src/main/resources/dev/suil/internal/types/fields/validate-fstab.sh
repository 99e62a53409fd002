# Validates the new file %s. Only parse errors count if the current file has errors too: a device may be missing for
# another reason.
# shellcheck shell=sh
command -v findmnt >/dev/null || exit 0
why=$(findmnt --verify --tab-file %s 2>&1) && exit 0
case $why in
  *'parse error at'*) ;;
  *) findmnt --verify >/dev/null 2>&1 || exit 0;;
esac
echo "$why" >&2
exit 1
