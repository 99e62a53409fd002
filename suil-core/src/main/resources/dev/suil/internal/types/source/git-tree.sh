# Reads the tree in the current folder, without writing to its index.
# shellcheck shell=sh
export GIT_TERMINAL_PROMPT=0 GIT_OPTIONAL_LOCKS=0
suil_git() { git -c core.fsmonitor=false "$@" 2>/dev/null; }
suil_commit() {
  suil_git rev-parse -q --verify "refs/remotes/origin/$1^{commit}" ||
    suil_git rev-parse -q --verify "refs/tags/$1^{commit}" ||
    { case $1 in *[!0-9a-f]*) false;; *) suil_git rev-parse -q --verify "$1^{commit}";; esac; } || echo
}
# `suil_remote VERSION URL UPLOAD_PACK [SECONDS]` prints the commit that the repository has for VERSION, if any.
suil_remote() {
  pack=$3 limit=${4:+timeout $4}
  # Not for root, which must never read a repository that could belong to another user.
  [ "$(id -u)" != 0 ] || pack=
  command -v timeout >/dev/null || limit=
  # A repository answers with every name that ends so: feature/main for main. A tag has a line for itself and
  # one for its commit.
  names=$($limit git ls-remote ${pack:+"--upload-pack=$pack"} -- "$2" "$1" "refs/tags/$1^{}" 2>/dev/null </dev/null)
  for name in "$1" "refs/heads/$1" "refs/tags/$1^{}" "refs/tags/$1"; do
    ! printf '%s\n' "$names" | awk -F '\t' -v n="$name" '$2 == n { print $1 }' | grep . || break
  done
}
suil_tree() {
  export GIT_SSH_COMMAND="$3"
  # shellcheck disable=SC1007 # empty on purpose
  head= local=
  if [ ! -e .git ]; then printf 'url \nhead \nlocal \n'
  else
    head=$(suil_git rev-parse -q --verify HEAD || echo none)
    local=$(suil_commit "$1")
    printf 'url %s\n' "$(suil_git config --get remote.origin.url)"
    printf 'head %s\nlocal %s\n' "$head" "$local"
  fi
  remote=
  if [ "$7" = yes ]; then
    origin=$(suil_git config --get remote.origin.url)
    if [ -e .git ] && { [ "$origin" = "$2" ] || [ "${origin%%://*}://${origin#*@}" = "$2" ]; } &&
      suil_git show-ref -q --verify "refs/remotes/origin/$1"; then
      remote=$(suil_remote "$1" "$2" "$6" 15)
      remote=${remote:-none}
    fi
  elif [ -n "$2" ]; then
    remote=$(suil_remote "$1" "$2" "$6")
    # A commit has no name there, and is what it is.
    case $1 in *[!0-9a-f]*) ;; *) [ -n "$remote" ] || remote=$(suil_commit "$1");; esac
  fi
  printf 'remote %s\n' "$remote"
  remote=${remote#none}
  # Changes by hand also matter if another commit is to be checked out.
  if [ ! -e .git ] || { [ "$4" = no ] && [ "$head" = "${remote:-$local}" ]; }; then echo 'changed '
  else
    printf 'changed %s\n' "$(suil_git status --porcelain -z -uno --no-renames --ignore-submodules="$5" | base64 | tr -d '\n')"
  fi
}
