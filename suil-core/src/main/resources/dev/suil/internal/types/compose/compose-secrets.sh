# Runs before secrets are written. Needs compose-back.sh.
# shellcheck disable=SC2154 # set earlier
# shellcheck shell=sh
suil_alone "$folder/secrets/" 'choose a folder that only root can change'
suil_start_engine
suil_begin
# A file that was edited in place has also changed in the containers.
suil_note_secrets
for secret in $secrets; do printf '%s\n' "$folder/secrets/$secret"; done >>"$state/secrets"
