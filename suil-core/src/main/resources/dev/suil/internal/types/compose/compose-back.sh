# Returns to the version of the application $name from before this apply. Needs compose-change.sh and stage.sh.
# shellcheck disable=SC2154 # set earlier: $state and the settings
# shellcheck shell=sh
# Keeps that version. If there is no file "settings", there was none, or one with files that suil does not know.
suil_begin() {
  [ ! -d "$state/previous" ] || return 0
  mkdir -p "${state%/*}"
  [ -d "$state" ] || mkdir -m 700 "$state"
  rm -rf "$state/next"
  if [ -d "$state/applied" ]; then
    cp -pR "$state/applied" "$state/next"
  elif [ -e "$folder/compose.yaml" ] && [ ! -e "$state/unfinished" ] && [ -n "$(suil_ids)" ]; then
    suil_snapshot "$state/next"
    present=$(cd "$state/next/secrets" && find . -type f | sed 's|^\./||' | tr '\n' ' ')
    printf '%s\n' "$settings services='' secrets='$present'" >"$state/next/settings"
  else
    mkdir "$state/next"
    suil_containers >"$state/next/containers"
    [ ! -f "$folder/compose.yaml" ] || cp -p "$folder/compose.yaml" "$state/next/"
  fi
  echo "$engine" >"$state/engine"
  [ ! -e "$state/unfinished" ] || : >"$state/next/was-unfinished"
  echo "$irreversible" >"$state/next/irreversible"
  printf '%s\n' "$folder" >"$state/next/folder"
  mv "$state/next" "$state/previous"
}
# Prints the services whose new image may have changed the data.
suil_final_services() {
  suil_containers | awk -v irreversible="$(cat "$1/irreversible")" '
    FILENAME != "-" { id[$1] = $4; next }
    ($1 in id) && id[$1] != $4 && (irreversible == "yes" || irreversible == "" && $8 ~ /w/) && !seen[$1]++ {
      printf "%s%s", comma, $1; comma = ", "
    }' "$1/containers" -
}
suil_restore_file() (
  set -e
  suil_enter "${2%/*}"
  suil_stage
  cp -p "$1" "./new/${2##*/}"
  suil_place "${2##*/}"
)
# Keeps the compose file if $rejected is set. Only a file without secrets can be read by all.
suil_keep_rejected() (
  [ -n "${rejected:-}" ] || exit 0
  umask 077
  [ -n "$(find "$1/compose.yaml" -perm -004 2>/dev/null)" ] || exit 0
  mkdir -p "${SUIL_NODE_STATE:-/var/lib/suil}/rejected$1" && cp "$1/compose.yaml" "${SUIL_NODE_STATE:-/var/lib/suil}/rejected$1/" &&
    echo "kept ${SUIL_NODE_STATE:-/var/lib/suil}/rejected"
)
# Gives each image name the ID that it has in the lines of standard input.
suil_tag() { while read -r image id; do "$engine" tag "$id" "$image" || return 1; done; }

# Goes back to the version in the folder $1. Prints one of "final SERVICES", "unknown", "removed" and "restored".
suil_back() {
  [ -d "$1" ] || return 0
  IFS= read -r folder <"$1/folder"
  suil_start_engine
  final=$(suil_final_services "$1")
  if [ -n "$final" ]; then
    echo "final $final"
  elif [ -s "$1/settings" ]; then
    suil_keep_rejected "$folder" || :
    suil_back_to "$1" >&2
    echo restored
  elif [ -s "$1/containers" ]; then
    echo unknown
  else
    suil_keep_rejected "$folder" || :
    suil_remove_unit
    suil_remove_containers
    if [ -e "$1/compose.yaml" ]; then suil_restore_file "$1/compose.yaml" "$folder/compose.yaml"
    else rm -f "$folder/compose.yaml"
    fi
    rm -rf "$state/applied" "$state/unfinished"
    [ -n "$(suil_data)" ] || rm -f "$state/engine"
    echo removed
  fi
  rm -rf "$1"
}
suil_back_to() {
  suil_use_settings "$1"
  suil_restore_file "$1/compose.yaml" "$folder/compose.yaml"
  [ -z "$secrets" ] || [ -d "$folder/secrets" ] || mkdir -m 700 "$folder/secrets"
  for secret in $secrets; do suil_restore_file "$1/secrets/$secret" "$folder/secrets/$secret"; done
  # Nothing was replaced, as when an image cannot be pulled.
  if [ ! -e "$1/replaced" ]; then
    [ -e "$1/was-unfinished" ] || rm -f "$state/unfinished"
    return 0
  fi
  suil_find_program
  # A tag that now names another image gets the old one while the containers are created.
  moved=$(suil_image_ids "$1/containers" | awk 'FILENAME != "-" { id[$5] = $4; next } id[$1] != $2' "$1/containers" -)
  back_to=$1
  trap suil_return_new EXIT
  printf '%s\n' "$moved" | awk 'FILENAME != "-" { id[$5] = $4; next } NF { print $1, id[$1] }' "$1/containers" - | suil_tag
  # So does a file that has changed, such as a config. It is not the application's own, so it must not stay old.
  suil_kept_files "$1" | while read -r number sum path; do
    if [ -e "$1/files/$number" ] && [ -f "$path" ] && [ ! -L "$path" ] && [ "$(sha256sum <"$path")" != "$sum  -" ]; then
      [ -e "$1/new-$number" ] || cp -p "$path" "$1/new-$number"
      suil_restore_file "$1/files/$number" "$path"
    fi
  done
  suil_up
  trap - EXIT
  suil_return_new
}
suil_return_new() {
  [ -z "$moved" ] || printf '%s\n' "$moved" | suil_tag
  suil_kept_files "$back_to" | while read -r number _ path; do
    [ ! -e "$back_to/new-$number" ] || suil_restore_file "$back_to/new-$number" "$path"
  done
}

suil_remove_unit() {
  unit=suil-compose-$name.service
  if [ -e "/etc/systemd/system/$unit" ]; then
    systemctl --no-ask-password -q disable --now "$unit" || :
    rm -f "/etc/systemd/system/$unit"
    systemctl daemon-reload
    systemctl reset-failed "$unit" 2>/dev/null || :
  fi
  rm -f "$state/control"
}
