# Finds what has changed since the last apply among the $parts of an application. See ComposeParts for their lines.
# These functions change nothing. Needs compose-read.sh.
# shellcheck disable=SC2154 # set earlier: $state, $folder, $parts
# shellcheck shell=sh
# Prints the name and the value of each part of the kind $1 that is marked $2.
suil_parts() { printf '%s\n' "$parts" | sed -n "s/^$1 \([^ ]*\) $2 /\1 /p"; }

# Runs find with the actions $3... on the files that the service $1 is built from, in the folder $2.
suil_find_context() (
  service=$1
  cd "$2" || exit 1
  shift 2
  set -- -path ./.git -prune -o "$@"
  left_out=$(
    suil_parts build skip | awk -v service="$service" '$1 == service { sub(/^[^ ]* /, ""); print }'
    # Patterns are not followed, because those of find match more.
    [ ! -f .dockerignore ] || grep -q '^ *!' .dockerignore || sed '/[*?[\\#]/d; s|^\.*/||; s|/$||' .dockerignore
  )
  while IFS= read -r path; do [ -z "$path" ] || set -- -path "./$path" -prune -o "$@"; done <<END
$left_out
END
  LC_ALL=C find . "$@"
)

# Prints kind, name, mark and digest of each part as it is now, and the path of a file.
suil_inputs() (
  while read -r kind part mark value; do
    if [ "$mark" = text ]; then
      echo "$kind $part text $value"
    elif [ "$mark" = recipe ] && { [ "$value" = - ] || [ -f "$value" ]; }; then
      echo "$kind $part recipe -"
    elif [ "$mark" = file ] && [ -f "$value" ]; then
      printf '%s\n' "$kind $part file $(sha256sum <"$value" | cut -c 1-64) $value"
    elif [ "$mark" = folder ] && [ -d "$value" ]; then
      sum=$(suil_find_context "$part" "$value" ! -type d -exec stat -c '%a %N' {} + -type f -exec sha256sum {} + |
        LC_ALL=C sort | sha256sum)
      echo "$kind $part folder ${sum%% *}"
    fi
  done <<END
$parts
END
)

# Prints the kind and name of each part that differs between the inputs $1 and the applied ones. Only the lines whose
# mark matches $2 count.
suil_changed_parts() {
  if [ -e "$state/applied/inputs" ]; then
    { sort -u "$state/applied/inputs"; printf '%s\n' "$1" | sort -u; } | sort | uniq -u |
      awk -v marks="^($2)\$" '$3 ~ marks { print $1, $2 }'
  else
    suil_newer_parts
    # The compose program notices an edit of a service, except of its build.
    printf '%s\n' "$1" | awk -v marks="^($2)\$" -v same="$(suil_only_services_differ && echo yes)" '
      $3 ~ marks && ($3 == "recipe" || $3 == "text" && !same) { print $1, $2 }'
  fi | sort -u
}
suil_only_services_differ() {
  # shellcheck disable=SC2016 # for awk
  rest='/^[^ #]/ { skip = /^services:/ } !skip'
  [ -e "$state/applied/compose.yaml" ] && [ -e "$folder/compose.yaml" ] &&
    [ "$(awk "$rest" "$state/applied/compose.yaml")" = "$(awk "$rest" "$folder/compose.yaml")" ]
}
# There are no digests before the first apply, or after going back to an application that suil took over. Then a file
# has changed if it is newer than the last apply and the start of the unit.
suil_newer_parts() (
  set -- ! -type d
  if [ -e "$state/applied/sums" ]; then
    set -- "$@" -newer "$state/applied/sums"
    started=$(TZ=UTC systemctl show --value -p ActiveEnterTimestamp "suil-compose-$name.service" 2>/dev/null) || :
    case $started in *UTC) set -- "$@" -newermt "$started" ;; esac
  fi
  while read -r kind part mark value; do
    case $mark in
      file) found=$(find -H "$value" -prune "$@" -print 2>/dev/null) || : ;;
      folder) found=$(suil_find_context "$part" "$value" "$@" -print 2>/dev/null) || : ;;
      *) found= ;;
    esac
    [ -z "$found" ] || echo "$kind $part"
  done <<END
$parts
END
)
