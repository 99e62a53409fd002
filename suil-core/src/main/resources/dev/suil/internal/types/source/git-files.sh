# Lists what a checkout has written: Git's own files, and the tracked files that have no local changes. See OwnFiles.
# shellcheck shell=sh
[ -z "${suil_lists:-}" ] || {
  suil_in_tree 'git ls-files -z --recurse-submodules && printf "/changed\0" && git diff -z --name-only HEAD && printf "/end\0"' |
    tr '\n\0' '\r\n'
  suil_entries
} </dev/null | awk '
  /^\// { part++; next }
  !part { for (name = "./" $0; name != "." && !(name in tracked); sub("/[^/]*$", "", name)) tracked[name]; next }
  part == 1 { changed["./" $0]; next }
  {
    name = substr($0, length($1) + 3)
    if (name ~ /^\.\/\.git(\/|$)/) { if (name !~ /^\.\/\.git\/refs\/(heads\/|stash)/) print; next }
    sub(/\/\.git$/, "", name)
    if (!(name in tracked)) next
    for (; name != "."; sub("/[^/]*$", "", name)) if (name in changed) next
    print
  }' | suil_digested >&7 || :
