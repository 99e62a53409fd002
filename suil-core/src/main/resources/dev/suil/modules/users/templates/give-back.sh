# Gives $user the locked home. A file with another link may be anybody's. The home itself comes last, so its user cannot
# interfere.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $user
set -e
owners=$user:$(id -g -- "$user")
# The chown of uutils before 0.10 follows a link to a folder even with -h, but not one that it finds with -R.
links=$(mktemp -d "/home/$user/.suil.XXXXXX")
trap 'rm -rf "$links"' EXIT
find "/home/$user" -xdev -path "$links" -prune -o -type l -links 1 -exec sh -ec '
  for link do ln -P -- "$link" "$0/$$.$((count += 1))"; done' "$links" {} +
chown -hR "$owners" "$links"
rm -rf "$links"
trap - EXIT
find "/home/$user" -xdev -depth ! -type l '(' -type d -o -links 1 ')' -exec chown -h "$owners" {} +
