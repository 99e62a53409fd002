# `suil_candidates LABEL RELEASE AGE OPTIONAL NAME...` prints the versions that apt would install.
# shellcheck shell=sh
suil_candidates() {
  where=$1 release=$2 age=$3 optional=$4
  shift 4
  if suil_usable_index "$age" "$optional" "$where" && found=$(suil_with apt-cache policy ${release:+-oAPT::Default-Release=$release} -- "$@")
  then
    printf '%s\n' "$found" | awk -v where="$where" '
      /^[^ ].*:$/ { name = substr($0, 1, length($0) - 1) }
      $1 == "Candidate:" && $2 != "(none)" { print "candidate\t" where "\t" name "\t" $2 }'
  else
    printf 'unknown\t%s\n' "$where"
  fi
}
