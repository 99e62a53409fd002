# Fetches only the index of the sources file $new. See AptScripts.
# shellcheck shell=sh
folder=$(mktemp -d)
# shellcheck disable=SC2154 # set earlier: $new
cat "$new" >"$folder/${new##*/}"
# apt refuses all work if two files contradict each other.
if apt-get indextargets >/dev/null 2>&1; then
  mkdir "$folder/all"
  cp /etc/apt/sources.list.d/*.* "$folder/all" 2>/dev/null || :
  cp "$folder/${new##*/}" "$folder/all"
  LC_ALL=C apt-get indextargets -o Dir::Etc::sourceparts="$folder/all" >/dev/null 2>"$folder/said" || {
    # apt prints both keys, and neither file.
    uri=$(sed -n 's/^E: Conflicting values .* regarding source \([^ ]*\)\/ .*/\1/p' "$folder/said" | head -n 1)
    [ -n "$uri" ] || { cat "$folder/said" >&2; exit 1; }
    sed -n 's/^\(E: Conflicting values set for option [^ ]*\) .*/\1/p' "$folder/said" >&2
    grep -slF -e "$uri" /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources |
      grep -vxF "/etc/apt/sources.list.d/${new##*/}" | sed 's/$/ has the same repository: remove it there first/' >&2
    exit 1
  }
fi
# The other indexes must not look newer than they are.
touch -d @0 "$folder/updated"
! [ -e /var/lib/apt/lists/partial ] || touch -r /var/lib/apt/lists/partial "$folder/updated"
suil_apt update -o Dir::Etc::sourcelist="$folder/${new##*/}" -o Dir::Etc::sourceparts=- \
  -o APT::Get::List-Cleanup=0 -o APT::Update::Error-Mode=any
touch -r "$folder/updated" /var/lib/apt/lists/partial
