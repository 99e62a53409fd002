# `suil_give_back` gives the new user $name the home that root has kept since a user of that name was removed. A folder
# with only root's files is such a home only in /home, and only for a user who is to get a home. A file with another link
# may be anybody's. The home itself comes last, so its user cannot interfere.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $name, $home, $returns
suil_give_back() (
  [ "${home##*/}" = "$name" ] && suil_is_folder "$home" || exit 0
  suil_enter "$home"
  [ "$(stat -c %u:%g:%a .)" = 0:0:700 ] || exit 0
  [ "$returns:${home%/*}" = yes:/home ] || [ -z "$(ls -A)" ] ||
    [ -n "$(find . -mindepth 1 -maxdepth 1 ! -user 0)" ] || exit 0
  owners=$name:$(id -g -- "$name")
  # The chown of uutils before 0.10 follows a link to a folder even with -h, but not one that it finds with -R.
  links=$(mktemp -d ./.suil.XXXXXX)
  trap 'rm -rf "$links"' EXIT
  find . -xdev -path "$links" -prune -o -type l -links 1 -exec sh -ec '
    for link do ln -P -- "$link" "$0/$$.$((count += 1))"; done' "$links" {} +
  chown -hR "$owners" "$links"
  rm -rf "$links"
  trap - EXIT
  find . -xdev -depth ! -type l '(' -type d -o -links 1 ')' -exec chown -h "$owners" {} +
)
