# Sets SELinux labels, also in folders of other users. Lists have one path in each line, with the byte 1 for a newline.
# shellcheck shell=sh

# Prints "policy PATH LABEL" for each path.
suil_policy() { tr '\n' '\0' | xargs -0 -r matchpathcon | sed 's/^/policy\t/'; }

# Prints "LABEL PATH" for each label to set. Like restorecon, it compares types, and leaves those that the policy lets
# users choose, such as that of a volume of a container.
suil_choose() {
  awk -F '\t' '
    function type(label, parts) { split(label, parts, ":"); return parts[3] }
    $1 == "custom" { custom[$2] }
    $1 == "kept" { print substr($0, 6) }
    $1 == "new" { is[substr($0, length($2) + 6)] = type($2) }
    $1 == "policy" && type($NF) != "" {
      path = substr($0, 8, length($0) - length($NF) - 8)
      if (is[path] != type($NF) && !(is[path] in custom)) print $NF "\t" path
    }'
}

# Sets the labels from inside each folder, because another user may be able to replace a name above it.
suil_set_labels() {
  tab=$(printf '\t') newline=$(printf '\001') folder='' label=''
  set --
  while IFS= read -r line; do
    path=${line#*"$tab"}
    case $path in *"$newline"*) path=$(printf '%s.' "$path" | tr '\001' '\n') && path=${path%.} ;; esac
    if [ "${line%%"$tab"*}" != "$label" ] || [ "${path%/*}" != "$folder" ] || [ $# -ge 500 ]; then
      suil_chcon "$@"
      label=${line%%"$tab"*} folder=${path%/*}
      set --
    fi
    set -- "$@" "./${path##*/}"
  done
  suil_chcon "$@"
}
suil_chcon() {
  [ $# = 0 ] || why=$({ suil_enter "${folder:-/}" && chcon -h -- "$label" "$@"; } 2>&1 </dev/null) ||
    case $why in *'not supported'*) ;; *) suil_unlabelled "in ${folder:-/}: $why" ;; esac
}
suil_unlabelled() {
  echo "cannot set SELinux labels: $1"
  logger -t suil "cannot set SELinux labels: $1" 2>/dev/null </dev/null
}
