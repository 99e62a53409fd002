# Compares the options of the host with $retention, $size and the folder $data. Prints the changes that lose history
# $when: "now", or only "later". All limits of a hand-made file count as "now", because the data may just lack them.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
file=/etc/default/prometheus usual=/var/lib/prometheus/metrics2
[ -e $file ] || exit 0
option() {
  grep -v '^[[:space:]]*#' $file | tr -d "\"'" | grep -oE -e "--storage[.]tsdb[.]$1(=| +)[^ ]+" | tail -n 1 | sed -E 's/^[^= ]*[= ]+//'
}
# Seconds or bytes, or 0 for no value.
amount() {
  awk -v text="$1" 'BEGIN {
    split("ms 0.001 s 1 m 60 h 3600 d 86400 w 604800 y 31536000", pairs, " ")
    for (i = 1; i in pairs; i += 2) units[pairs[i]] = pairs[i + 1]
    for (; match(text, /^[0-9.]+[A-Za-z]+/); text = substr(text, RLENGTH + 1)) {
      unit = substr(text, 1, RLENGTH); number = unit
      sub(/[A-Za-z]+/, "", number); sub(/[0-9.]+/, "", unit)
      sum += number * (unit in units ? units[unit] : 1024 ^ index("KMGTPE", substr(unit, 1, 1)))
    }
    printf "%.0f\n", sum
  }'
}
# Arguments: a time and a size. Without a time, Prometheus keeps 15 days, or with a size all that fits.
seconds() {
  if [ "$(amount "$1")" != 0 ]; then amount "$1"; elif [ "$(amount "$2")" = 0 ]; then amount 15d; else amount 100y; fi
}
report() { [ "$1" != "$when" ] || printf '%s\n' "$2"; }

old_data=$(option path) old_time=$(option 'retention([.]time)?') old_size=$(option 'retention[.]size')
old_data=${old_data:-$usual}
[ "$(ls -A "$old_data" 2>/dev/null)" ] || exit 0
if suil_leaves_data prometheus "$old_data" "${data:-$usual}"; then
  report now "it is in $old_data; set prometheus.options: {storage.tsdb.path: $old_data}, or stop prometheus and make a new copy with cp -aT $old_data ${data:-$usual}"
fi

limit=$(seconds "$retention" "$size")
if [ "$limit" -lt "$(seconds "$old_time" "$old_size")" ]; then
  oldest=$(grep -hos '"maxTime": *[0-9]*' "$old_data"/*/meta.json | tr -dc '0-9\n' | sort -n | head -n 1)
  due=later
  [ -z "$oldest" ] || [ $(($(date +%s) - oldest / 1000)) -lt "$limit" ] || due=now
  suil_wrote $file || [ -z "$old_time$old_size" ] || due=now
  [ "$old_time" ] || if [ "$old_size" ]; then old_time=100y; else old_time=15d; fi
  report $due "it deletes all that is older than $retention; to keep it, set prometheus.retention: $old_time"
fi

limit=$(amount "$size")
if [ "$limit" != 0 ] && { [ "$(amount "$old_size")" = 0 ] || [ "$limit" -lt "$(amount "$old_size")" ]; }; then
  due=later
  [ "$(du -sbH "$old_data" 2>/dev/null | cut -f 1)" -le "$limit" ] || due=now
  report $due "it deletes the oldest data above $size"
fi
