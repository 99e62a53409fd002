# Prints which files of the application $name have changed. Needs compose-inputs.sh. See ComposeInputs.
# shellcheck disable=SC2154 # set earlier: $state
# shellcheck shell=sh
if [ -d "$state/applied" ]; then
  inputs=$(suil_inputs)
  suil_changed_parts "$inputs" 'file|folder' | sed 's/^/changed /'
  printf '%s\n' "$inputs" | sed -n 's/^[^ ]* [^ ]* file /file /p'
  [ ! -e "$state/applied/inputs" ] || sed -n 's/^build \([^ ]*\) text /build \1 /p' "$state/applied/inputs"
fi
echo end
