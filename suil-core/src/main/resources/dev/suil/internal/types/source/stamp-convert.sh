# Replaces the address in the stamps of the folders in the arguments by its digest. See Stamps. Needs enter.sh and
# state-read.sh.
# shellcheck shell=sh
suil_convert() (
  [ -f "$2" ] && [ ! -L "$2" ] || exit 0
  suil_open "$2"
  stamp=/proc/self/fd/9
  IFS= read -r address <"$stamp" || exit 0
  case $address in *://*) ;; *) exit 0 ;; esac
  digest=$(printf %s "$address" | sed 's|\(://[^/?#:]*\):[^/?#]*@|\1@|' | tr -d '\n' | sha256sum)
  before=$(sha256sum <"$stamp")
  text=$(echo "address:${digest%% *}"; sed 1d "$stamp")
  printf '%s\n' "$text" >"$stamp"
  after=$(sha256sum <"$stamp")
  # The list of the folder's files has the digest of the stamp.
  list=$(files_list "$1")${2#.suil-archive}
  [ -f "$list" ] || exit 0
  umask 077
  sed "s/^${before%% *}/${after%% *}/" "$list" >"$list.new"
  mv -f "$list.new" "$list"
)
for folder do
  suil_is_folder "$folder" || continue
  (
    suil_enter "$folder"
    for name in .suil-archive .suil-archive-????????????; do suil_convert "$folder" "$name"; done
  )
done
