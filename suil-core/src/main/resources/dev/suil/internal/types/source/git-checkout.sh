# Clones or updates the work tree in the current folder to $version of $url. If an update fails, the tree is put back.
# The arguments are options for git fetch.
# shellcheck shell=sh
tree() { git -C "$at" "$@"; }
fetch_all() {
  [ "$(tree rev-parse --is-shallow-repository)" != true ] || set -- --unshallow "$@"
  tree fetch -q --prune --tags --force "$@" origin || exit 1
  # shellcheck disable=SC2154 # set earlier: $version
  [ "$version" != HEAD ] || tree remote set-head origin --auto >/dev/null
}
fetch_one() {
  what=$1
  shift
  tree fetch -q --force --no-tags --depth "$depth" "$@" origin "$what"
}
fetch_version() {
  branch=refs/heads/$version tag=refs/tags/$version:refs/tags/$version
  [ "$version" != HEAD ] || branch=HEAD
  ! fetch_one "$branch:refs/remotes/origin/$version" "$@" 2>/dev/null || return 0
  case $version in
    *[!0-9a-f]*) fetch_one "$tag" "$@" ;;
    # Not every server sends a single commit.
    *) fetch_one "$tag" "$@" 2>/dev/null || fetch_one "$version" "$@" 2>/dev/null || fetch_all "$@" ;;
  esac
}
check_out() {
  # shellcheck disable=SC2154 # set earlier: $url
  tree config remote.origin.url "$url"
  tree config remote.origin.fetch '+refs/heads/*:refs/remotes/origin/*'
  if [ -n "$depth" ]; then fetch_version "$@"; else fetch_all "$@"; fi
  commit=$(tree rev-parse -q --verify "refs/remotes/origin/$version^{commit}" ||
    tree rev-parse -q --verify "refs/tags/$version^{commit}" ||
    tree rev-parse -q --verify "$version^{commit}") ||
    { echo "the repository has no $version" >&2; exit 1; }
  # shellcheck disable=SC2154 # set earlier: $force
  # shellcheck disable=SC2086 # split into words on purpose
  said=$(tree checkout -q $force --detach "$commit" 2>&1) ||
    { printf '%s\n' "$said" | grep -vE '^(Please |Aborting)' >&2; exit 1; } # nobody can commit or stash here
  [ -z "$submodules" ] || [ ! -e "$at/.gitmodules" ] || {
    tree submodule -q sync --recursive
    # shellcheck disable=SC2086 # split into words on purpose
    tree submodule -q update --init --recursive $force
  }
}
tmp=
trap 'exit 1' HUP INT TERM
if [ ! -e .git ]; then
  # shellcheck disable=SC2154 # set earlier: $path
  [ -z "$(ls -A)" ] || { echo "$path exists and is neither empty nor a Git work tree" >&2; exit 1; }
  trap 'rm -rf "$tmp"' EXIT
  tmp=$(mktemp -d "$PWD/.suil.XXXXXX")
  at=$tmp/tree
  git init -q "$at"
  check_out "$@"
  for file in "$at"/* "$at"/.[!.]* "$at"/..?*; do
    [ "$file" = "$at/.git" ] || { [ ! -e "$file" ] && [ ! -L "$file" ]; } || mv -f -- "$file" ./
  done
  mv "$at/.git" ./
else
  at=.
  git=$(git rev-parse --git-dir)
  kept='HEAD config index packed-refs refs logs shallow FETCH_HEAD ORIG_HEAD'
  suil_back() {
    set +e
    if [ "$(tree rev-parse -q --verify HEAD)" != "$was" ] || [ -n "$clean" ]; then
      # shellcheck disable=SC2086 # split into words on purpose
      tree checkout -q $clean --detach "$was" 2>/dev/null ||
        echo "some files in $path are of $version, and the others of $was" >&2
      # shellcheck disable=SC2086 # split into words on purpose
      [ -z "$submodules" ] || [ ! -e .gitmodules ] || tree submodule -q update --recursive $clean 2>/dev/null
    fi
    [ -n "$modules" ] || rm -rf "$git/modules"
    for file in $kept; do
      rm -rf "${git:?}/$file"
      [ ! -e "$tmp/$file" ] || mv "$tmp/$file" "$git/"
    done
  }
  # shellcheck disable=SC2154 # the trap sets $status
  trap 'status=$?; [ $status = 0 ] || [ -z "$tmp" ] || suil_back; rm -rf "$tmp"; exit $status' EXIT
  was=$(tree rev-parse -q --verify HEAD || :)
  # shellcheck disable=SC1007 # empty on purpose
  clean= modules=
  ! tree diff-index --quiet HEAD -- 2>/dev/null || clean=--force
  [ ! -e "$git/modules" ] || modules=yes
  keep=$(mktemp -d "$git/suil.XXXXXX")
  for file in $kept; do
    [ ! -e "$git/$file" ] || cp -a "$git/$file" "$keep/"
  done
  tmp=$keep
  check_out "$@"
fi
