# After client.sh: prints the steps of a move if the server would not find its keys in $data, as $dump or as $log with $name.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
is_managed && ! is_empty || exit 0
from=$(setting dir)
if [ "$(setting appendonly)" = yes ]; then
  folder=$(setting appenddirname) file=$(setting appendfilename)
  folder=$from/${folder:-appendonlydir} file=${file:-appendonly.aof}
  # Before Redis 7, the log is one file.
  if [ -f "$from/$file" ]; then
    old=$from/$file new=$data/$name
  elif [ "$file" = "$name" ]; then
    old=$folder new=$data/$log
  else
    old=$folder/$file.manifest new=$data/$log/$name.manifest
  fi
elif [ "$(setting save)" ]; then
  file=$(setting dbfilename)
  old=$from/${file:-dump.rdb} new=$data/$dump
else
  exit 0
fi
if suil_leaves_data redis-server "$old" "$new"; then
  copy="$old $new"
  [ "${old#"$from"}" != "${new#"$data"}" ] || copy="$from $data"
  printf '%s\n' "they are in $old; to move them, stop redis-server, make a new copy with cp -aT $copy, and apply again"
fi
