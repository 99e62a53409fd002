# Checks what the application needs, and pulls its missing $images. Needs compose-back.sh.
# shellcheck disable=SC2154 # set earlier
# shellcheck shell=sh
suil_alone "$folder/compose.yaml" 'choose a folder that only root can change'
suil_find_program
suil_begin
for image in $images; do
  "$engine" image inspect "$image" >/dev/null 2>&1 || "$engine" pull -q "$image" >/dev/null ||
    suil_stop_with "cannot pull the image $image"
done
