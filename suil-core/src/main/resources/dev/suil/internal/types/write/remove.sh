# Removes a file or a tree. See FolderScripts.
# shellcheck shell=sh
suil_remove() {
  # GNU rm works by descriptor. Others go by path, so each folder is entered for them.
  if rm -f --one-file-system 2>/dev/null; then
    rm -rf --one-file-system -- "./$1"
  elif [ -d "./$1" ] && [ ! -L "./$1" ]; then
    find "./$1" -xdev -depth -type d -exec sh -c '
      top=$1
      shift
      for folder do
        cd -P "$top/$folder" && cd -P /proc/self/cwd && [ "$PWD" = "$top${folder#.}" ] || exit 1
        find . -mindepth 1 -maxdepth 1 ! -type d -exec rm -f {""} +
        cd -P .. && rmdir "./${folder##*/}" || exit 1
      done' sh "${PWD%/}" {} +
  else
    rm -f -- "./$1"
  fi
}
