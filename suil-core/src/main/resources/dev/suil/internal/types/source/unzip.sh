# Unpacks ./archive into ./new, without the first $strip levels of folders.
# shellcheck shell=sh
unzip -q -o archive -d new
rm -f archive
# shellcheck disable=SC2086 # a number
while [ $strip -gt 0 ]; do
  mkdir inner
  for folder in new/* new/.[!.]*; do
    ! suil_is_folder "$folder" || cp -a -- "$folder/." inner/
  done
  rm -rf new
  mv inner new
  strip=$((strip - 1))
done
