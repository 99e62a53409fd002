# Puts an empty line before the block in $in, unless line $keep of $old is empty.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $keep, $old, $in
if [ -n "$(head -n "$keep" "$old" | tail -n 1)" ]; then
  { echo; cat "$in"; } > ./longer
  mv ./longer "$in"
fi
