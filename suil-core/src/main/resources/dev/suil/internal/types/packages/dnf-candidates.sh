# Prints the newer versions that dnf or yum offers. They fetch their index if it is missing or old. See PackageList.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $names, $age
# shellcheck disable=SC2086 # split into words on purpose
# Without -y, they refuse the key of a signed index. They keep it beside the index, and do not trust it for packages.
suil_ask() { "$dnf" -y --setopt=color=never --setopt=skip_if_unavailable=False "$@" $names </dev/null 2>/dev/null; }
suil_newer() {
  dnf=$(command -v dnf || command -v dnf5 || command -v yum) || return
  # Only check-update obeys priorities and version locks. With -q, some versions of yum print nothing.
  report=$(suil_ask ${age:+"--setopt=*.metadata_expire=$age"} check-update) && return
  [ $? = 100 ] || return
  # Its layout differs between versions, so the values come from repoquery, which yum does not have.
  case $dnf in
    */yum) rows= ;;
    *) rows=$(suil_ask -q repoquery --upgrades --queryformat '%{name}.%{arch} %{version}-%{release}\n') || return ;;
  esac
  printf '%s\n' "$report" :rows "$rows" | awk -v names=" $names " '
    function offer(package, version) {
      if (index(names, " " package " ")) print "candidate\t" package "\t" version
      sub(/\.[^.]*$/, "", package)
      print "candidate\t" package "\t" version
      found = 1
    }
    $0 == ":rows" { rows = 1; next }
    rows { if (NF == 2 && $1 in word && $2 in word) offer($1, $2); next }
    {
      # A package starts a line. After a long name, its version is on the next one.
      for (i = 1; i <= NF; i++) {
        text = $i; sub(/^[0-9]+:/, "", text); word[text]
        if (last != "" && text ~ /^[^-:]+-[^-:]+$/) listed[last] = text
        last = i == 1 && /^[^ \t]+\.[a-z0-9_]+([ \t]|$)/ ? $1 : ""
      }
    }
    END {
      # Without rows, the program is yum, or a package replaces another.
      if (!found) for (package in listed) offer(package, listed[package])
      exit !found
    }'
}
suil_newer || echo unknown
