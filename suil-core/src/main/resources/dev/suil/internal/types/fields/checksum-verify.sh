# Fails unless the program $sum prints the digest $wanted for $file.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $sum, $file, $wanted
is=$($sum < "$file")
if [ "${is%% *}" != "$wanted" ]; then
  echo "the file has a different checksum: its $sum is ${is%% *}" >&2
  exit 1
fi
