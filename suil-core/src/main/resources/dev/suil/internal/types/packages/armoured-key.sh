# Writes the OpenPGP key in ./raw to $tmp as text, with the header line $comment.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $tmp
{
  if grep -q '^-----BEGIN PGP PUBLIC KEY BLOCK' raw; then
    sed -n '/^-----BEGIN/,$p' raw
  else
    printf '%s\n\n' '-----BEGIN PGP PUBLIC KEY BLOCK-----'
    base64 raw
    echo '-----END PGP PUBLIC KEY BLOCK-----'
  fi
} | {
  IFS= read -r begin
  # shellcheck disable=SC2154 # set earlier: $comment
  printf '%s\n' "$begin" "$comment"
  cat
} >"$tmp"
