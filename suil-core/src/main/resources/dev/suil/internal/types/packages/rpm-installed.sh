# Prints the packages that rpm has installed. See PackageList.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $names
{
  rpm -qa --qf 'is\t%{NAME}\t%{VERSION}-%{RELEASE}\nis\t%{NAME}.%{ARCH}\t%{VERSION}-%{RELEASE}\n[provides\t%{PROVIDENAME}\t%{=NAME}\n]' ||
    echo failed
} | awk -F '\t' -v names="$names" '
  BEGIN { n = split(names, list, " "); for (i = 1; i <= n; i++) want[list[i]] = 1 }
  $0 == "failed" { exit 1 }
  $2 in want' || exit
