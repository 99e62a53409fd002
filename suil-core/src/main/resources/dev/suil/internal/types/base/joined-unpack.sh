# Unpacks the new files from standard input into a private folder, and enters it.
# shellcheck shell=sh
suil_stage
mkdir was
# shellcheck disable=SC2164 # runs under set -e
cd -P ./new
tar -xmf -
