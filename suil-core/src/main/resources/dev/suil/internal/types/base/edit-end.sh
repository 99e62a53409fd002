# Ends the script if the edit changed nothing. Otherwise restores CRLF line endings in $tmp.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $tmp, $old, $cr
if [ "$(sha256sum < "$tmp")" = "$(sha256sum < "$old")" ]; then exit 0; fi
[ -z "$crlf" ] || { sed "s/\$/$cr/" "$tmp" > "$old"; mv "$old" "$tmp"; }
