# Keeps a copy of $path, unless the start of its digest is a word in the first line of the input. See SetAside.
# Needs enter.sh and follow.sh.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $state, $kind, $path
[ -f "$path" ] || exit 0
read -r own
is=$(suil_read "$path" | sha256sum | cut -c 1-32)
case " $own " in *" ${is:-none} "*) exit 0 ;; esac
umask 077
first=$state/aside/$kind$path number=1
copy=$first
while [ -e "$copy" ] && { [ ! -f "$copy" ] || [ "$(sha256sum <"$copy" | cut -c 1-32)" != "$is" ]; }; do
  number=$((number + 1))
  copy=$first.$number
done
if [ ! -e "$copy" ]; then
  mkdir -p "${copy%/*}"
  suil_read "$path" >"$copy" || { rm -f "$copy"; suil_fail "$path stays, because suil cannot keep a copy in $copy"; }
  sync "$copy" 2>/dev/null || :
fi
printf 'set aside: the old version of %s is in %s\n' "$path" "$copy"
