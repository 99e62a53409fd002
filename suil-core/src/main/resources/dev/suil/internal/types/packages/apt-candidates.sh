# `suil_candidates LABEL AGE RELEASE NAME...` prints the versions that apt would install.
# shellcheck shell=sh
suil_candidates() {
  where=$1 age=$2 release=$3
  shift 3
  if suil_index "$age" && found=$(suil_with apt-cache policy ${release:+-oAPT::Default-Release=$release} -- "$@")
  then
    printf '%s\n' "$found" | awk -v where="$where" '
      /^[^ ].*:$/ { name = substr($0, 1, length($0) - 1) }
      $1 == "Candidate:" && $2 != "(none)" { print "candidate\t" where "\t" name "\t" $2 }'
  else
    printf 'unknown\t%s\n' "$where"
  fi
}
