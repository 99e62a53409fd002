# `suil_contents FOLDER LAST DEEP` prints what FolderContents reads. Needs own-files.sh and state-read.sh.
# shellcheck shell=sh
suil_contents() (
  if ! suil_is_folder "$1"; then echo absent; exit; fi
  suil_enter "$1"
  # An interrupted apply leaves the private folder of stage.sh.
  if [ -z "$(find . -mindepth 1 -maxdepth 1 ! '(' -type d -name '.suil.????????.??????' ')')" ]; then echo empty; exit; fi
  { [ ! -f "$2" ] || [ -L "$2" ] || head -c 4096 "$2"; } | sha256sum | cut -c 1-32
  list=$(files_list "$1")
  listed=
  for one in "$list" "$list"-????????????; do [ ! -f "$one" ] || listed=yes; done
  if [ -z "$listed" ]; then echo unlisted; exit; fi
  others=$(suil_entries | suil_digested /dev/null | suil_unlisted "$list" by_name | sed -n 1,100p)
  if [ "$3" = true ] && [ "$(printf '%s\n' "$others" | wc -l)" -lt 100 ]; then
    others=$(suil_entries | suil_unlisted "$list" | sed -n 1,100p)
  fi
  [ -z "$others" ] || printf '%s\n' "$others"
  # A commit that was made here may be on no branch.
  [ ! -f .git/logs/HEAD ] || ! grep -q "$(printf '\t')commit" .git/logs/HEAD || echo 'git  ./.git/logs/HEAD'
  echo end
)
