# Prints the options in a hand-made $file that limit access, and are not among the $declared names of the $setting.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
suil_wrote "$file" || grep -sv '^[[:space:]]*#' "$file" |
  grep -oE -e "--web\.(config(\.file)?[= ][^\"' ]+|listen-address[= ][\"']?[^:0\"' ][^\"' ]*|config(\.file)?[= ][\"'][^\"' ]+)" | tr -d "\"'" |
  while IFS='= ' read -r name value; do
    name=${name#--} open=
    case " $declared " in *" $name "*) continue ;; esac
    [ "$name" != web.listen-address ] || open=:${value##*:}
    echo "$file has --$name: to keep it, set $setting: {$name: '$value'}; to drop it, set it to '$open'"
  done
