# `suil_listed LIST URL DIGITS` prints the digest of a file. Each line in the list has a digest and a name, which is
# matched against the end of the URL. The list can also consist of just a digest.
# shellcheck shell=sh
suil_listed() {
  suil_get "$1" | url=$2 awk -v digits="$3" '
    { sub(/\r$/, ""); name = $0; sub(/^[^ ]* *[*]?([.]\/)?/, "", name) }
    $1 ~ /^[0-9A-Fa-f]+$/ && length($1) == digits && (NF == 1 ||
      substr(ENVIRON["url"], length(ENVIRON["url"]) - length(name)) == "/" name) { print tolower($1); exit }'
}
