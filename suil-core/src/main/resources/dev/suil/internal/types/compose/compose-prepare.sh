# Checks what the application needs, and pulls its missing $images. Needs compose-back.sh.
# $limits has a line for each compose program that cannot run the file: its name, and the message.
# shellcheck disable=SC2154 # set earlier
# shellcheck shell=sh
suil_alone "$folder/compose.yaml" 'choose a folder that only root can change'
suil_find_program
if [ -n "$limits" ]; then
  refusal=$(printf '%s\n' "$limits" | sed -n "s/^$(suil_program_kind) //p")
  [ -z "$refusal" ] || suil_stop_with "$refusal"
fi
suil_begin
for image in $images; do
  "$engine" image inspect "$image" >/dev/null 2>&1 || "$engine" pull -q "$image" >/dev/null ||
    suil_stop_with "cannot pull the image $image"
done
