# Gives the paths that an operation creates their SELinux labels. See PathLabels. Lists have one path in each line, with
# the byte 1 for a newline in a name.
# shellcheck shell=sh
# shellcheck disable=SC2154 # apply.sh sets $op_labels, $op_script and $nl
suil_labelled() {
  if [ -z "$op_labels" ] || [ ! -e /sys/fs/selinux/enforce ] || suil_labels_itself; then
    "$@"
    return
  fi
  suil_roots=$(eval "$op_labels" 2>/dev/null </dev/null)
  suil_before=$(suil_list was)
  "$@"
  set -- "$?"
  (suil_relabel) </dev/null
  return "$1"
}
suil_labels_itself() {
  case $op_script in *chcon* | *restorecon* | *setfattr*) ;; *) return 1 ;; esac
}

# Prints what to look at for the path $2: "one PATH", "all FOLDER", or "new PATH" for the highest one that is missing.
suil_watch() (
  path=$2
  case $path in '~'*)
    user=${path%%/*}
    home=$(getent passwd -- "${user#?}" | cut -d : -f 6)
    [ -n "$home" ] || exit 0
    path=${home%/}${path#"$user"}
  esac
  case $1 in
    target) path=$(suil_real "$path" && echo .) || exit 0; path=${path%.} ;;
    # A look at a mount hangs if its server is gone.
    used) ! suil_is_mounted "$path" || exit 0 ;;
  esac
  top='' above=$path
  while ! suil_is "${above:-/}"; do top=$above above=${above%/*}; done
  if [ -n "$top" ]; then
    suil_enter "${above:-/}"
    suil_root new "${top#"$above"}"
    [ "$1" != used ] || suil_root point "${path#"$above"}"
  elif [ "$1" = tree ]; then
    suil_enter "$path"
    suil_root all ''
  elif [ "$1" != used ]; then
    above=${path%/*}
    suil_enter "${above:-/}"
    suil_root one "/${path##*/}"
  fi
)
suil_root() {
  set -- "$1 ${PWD%/}$2"
  case $1 in *"$nl"*) printf '%s\0' "$1" | tr '\n\0' '\001\n' ;; *) printf '%s\n' "$1" ;; esac
}
suil_is_mounted() {
  while read -r _ at _; do
    case $at in *\\*) at=$(printf '%s' "$at" | sed 's/\\040/ /g; s/\\134/\\/g') ;; esac
    [ "$at" != "$1" ] || return 0
  done </proc/self/mounts
  return 1
}

# Prints a line for each path: $1, its kind, its inode, its label and its name. In a tree, inodes say nothing: a new file
# can get the number of the one that it replaces.
suil_list() {
  suil_find one -maxdepth 0 -printf "$1\\t%y\\t%i\\t%Z\\t%p\\0"
  suil_find all -xdev -printf "$1\\t%y\\t$1\\t%Z\\t%p\\0"
  [ "$1" = was ] || suil_find new -xdev -printf "$1\\t%y\\t$1\\t%Z\\t%p\\0"
} 2>/dev/null </dev/null
suil_find() {
  case $nl$suil_roots in *"$nl$1 "*) ;; *) return 0 ;; esac
  # shellcheck disable=SC2016 # the inner shell expands it
  printf '%s\n' "$suil_roots" | sed -n "s/^$1 //p" | tr '\n\001' '\0\n' |
    xargs -0 sh -c 'a=$1 b=$2 c=$3 d=$4; shift 4; exec find "$@" "$a" "$b" "$c" "$d"' sh "$2" "$3" "$4" "${5:--true}" |
    tr '\n\0' '\001\n'
}

suil_relabel() {
  command -v matchpathcon >/dev/null || { suil_unlabelled 'matchpathcon is not installed'; return; }
  suil_mount_points
  differences=$({ printf '%s\n' "$suil_before"; suil_list is; } | suil_compare)
  [ -n "$differences" ] || return 0
  {
    sed 's/^/custom\t/' /etc/selinux/*/contexts/customizable_types 2>/dev/null
    printf '%s\n' "$differences"
    printf '%s\n' "$differences" | sed -n 's/^new\t[^\t]*\t//p' | suil_policy
  } | suil_choose | suil_set_labels
}

# Labels a new mount point below its mount. The mounted files keep their labels, but a new file system has none yet.
suil_mount_points() {
  set -- "$suil_roots"
  while IFS= read -r line; do
    case $line in 'new '*) top=${line#new } && continue ;; 'point '*) point=${line#point } ;; *) continue ;; esac
    suil_is_mounted "$point" || continue
    # shellcheck disable=SC2016 # the inner shell expands it
    unshare -m sh -c 'umount -n -l "$1" && restorecon -R "$2"' sh "$point" "$top" 2>/dev/null
    case $(timeout 10 stat -c %C "$point" 2>/dev/null) in *:unlabeled_t* | *:file_t* | *:tmpfs_t* | *_tmpfs_t*) restorecon "$point" ;; esac
    suil_roots=$(printf '%s\n' "$suil_roots" | grep -vxF -e "new $top")
  done <<ROOTS
$1
ROOTS
}

# Prints "new LABEL PATH" for a new path, and "kept LABEL PATH" for one that was replaced and has lost this label.
suil_compare() {
  awk -F '\t' '
    function without_user(label) { return substr(label, index(label, ":")) }
    { path = substr($0, length($1 $2 $3 $4) + 5); key = $2 path }
    $1 == "was" && $4 !~ /:(unlabeled|file)_t(:|$)/ { inode[key] = $3; label[key] = $4 }
    $1 != "is" { next }
    !(key in label) { print "new\t" $4 "\t" path; next }
    inode[key] != $3 && without_user(label[key]) != without_user($4) { print "kept\t" label[key] "\t" path }'
}
