# Prepares $old for an edit: every line ends in LF. Defines the functions that edits use; see FileEdit.
# shellcheck shell=sh
cr=$(printf '\r') crlf=
# shellcheck disable=SC2154 # set earlier: $old
ended=$(wc -l < "$old")
[ "$ended" -eq 0 ] || [ "$(head -n "$ended" "$old" | grep -c -v "$cr\$")" -gt 0 ] || crlf=yes
[ -z "$(tail -c 1 "$old")" ] || echo >> "$old"
[ -z "$crlf" ] || { sed "s/$cr\$//" "$old" > ./lf; mv ./lf "$old"; }
suil_line() { grep -n "$2" -e "$3" "$old" | sed -n "$1s/:.*//p"; }
# shellcheck disable=SC2154 # set earlier: $in
suil_put() { head -n "$1" "$old"; cat "$in"; tail -n "+$(($2 + 1))" "$old"; }
