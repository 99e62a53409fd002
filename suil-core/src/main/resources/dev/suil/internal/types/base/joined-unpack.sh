# Unpacks the new files from standard input into a private folder, and enters it.
# shellcheck shell=sh
suil_stage
mkdir was
# shellcheck disable=SC2164 # runs under set -e
cd -P ./new
if command -v tar >/dev/null 2>&1; then
  tar -xmof -
else
  # Each file has a header of 512 bytes, with its name at 0 and its size in octal at 124. See Tar.
  (
    umask 077
    cat >../all
    part() { tail -c "+$(($1 + 1))" ../all 2>/dev/null | head -c "$2"; }
    at=0
    while file=$(part "$at" 100 | tr -d '\000') && [ -n "$file" ]; do
      size=$((0$(part $((at + 124)) 11)))
      part $((at + 512)) "$size" >"./$file"
      at=$((at + 512 + (size + 511) / 512 * 512))
    done
    rm ../all
  )
fi
