# A script for BundledTest.
# shellcheck shell=sh
# A comment.
show() {
  # shellcheck disable=SC2086 # split into words on purpose
  printf '%s\n' $1
  # shellcheck disable=SC2086
  echo $2
}
