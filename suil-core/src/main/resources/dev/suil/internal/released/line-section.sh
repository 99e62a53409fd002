# Runs suil_edit_line on a section of $old, as if the section were the whole file; see SectionEdit.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $any_header, $own_header, $new_header, $drops_header, $which
whole_old=$old whole_new=$tmp old=./body tmp=./edited
cat "$whole_old" > "$whole_new"
if ! grep -q -E -e "$own_header" "$whole_new"; then
  [ -n "$new_header" ] || exit 0
  [ ! -s "$whole_new" ] || echo >> "$whole_new"
  printf '%s\n' "$new_header" >> "$whole_new"
fi

# Puts the lines after the header in line $1 into $old, and their number into $length.
suil_body() {
  tail -n "+$(($1 + 1))" "$whole_new" > "$old"
  length=$(suil_line 1 -E "$any_header")
  sed "${length:+$length,\$d}" "$old" > ./rest
  length=$(grep -n '[^[:space:]]' ./rest | sed -n '$s/:.*//p')
  head -n "${length:=0}" ./rest > "$old"
}

# The last one comes first, so that an edit does not move the others.
chosen=
headers=$(grep -n -E -e "$own_header" "$whole_new" | sed 's/:.*//')
for header in $headers; do
  suil_body "$header"
  suil_has_line || continue
  case $which in
    all) chosen="$header $chosen" ;;
    first) chosen=${chosen:-$header} ;;
    last) chosen=$header ;;
  esac
done
[ -n "$chosen" ] || [ "$which" = all ] || chosen=$header
for header in $chosen; do
  suil_body "$header"
  suil_edit_line
  above=$header
  if [ "$drops_header" = true ] && [ ! -s "$tmp" ]; then
    above=$((above - 1))
    [ "$above" -eq 0 ] || [ -n "$(sed -n "${above}p" "$whole_new")" ] || above=$((above - 1))
  fi
  { head -n "$above" "$whole_new"; cat "$tmp"; tail -n "+$((header + length + 1))" "$whole_new"; } > ./rest
  cat ./rest > "$whole_new"
done
old=$whole_old tmp=$whole_new
