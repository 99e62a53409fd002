# Prints the packages that pacman has installed. See PackageList.
# shellcheck shell=sh
pacman -Q | awk 'NF == 2 { print "is\t" $1 "\t" $2 }'
# shellcheck disable=SC2154 # set earlier: $names
# shellcheck disable=SC2086 # split into words on purpose
missing=$(pacman -T $names 2>/dev/null | tr '\n' ' ')
for name in $names; do
  case " $missing " in
    *" $name "*) ;;
    *) printf 'provides\t%s\tanother\n' "$name";;
  esac
done
