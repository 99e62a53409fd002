# Functions that print the state, digest and content of files. $content_limit is the size of the largest file to print,
# and $left counts down the bytes that remain in this answer. A file that finds no room is
# named as 'later'.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
set -f
only_root=yes
# shellcheck disable=SC2046 # joins the lines
suil_line() { printf %s $(base64); }
suil_refused() { printf '%s %s\n' "$1" "$(printf %s "$2" | suil_line)"; }
suil_ways() {
  k=0 only_root=
  for folder do
    why=$(suil_enter "$folder" 2>&1) || [ $? != 3 ] || suil_refused "refused $k" "$why"
    below=
    while [ ! -e "${folder:-/}" ]; do below=/${folder##*/}$below folder=${folder%/*}; done
    above=$folder
    while [ -n "$above" ] && [ ! -L "$above" ]; do above=${above%/*}; done
    [ -z "$above" ] || (! cd -P "$folder" 2>/dev/null || suil_refused "real $k" "${PWD%/}$below")
    [ ! -d "$folder" ] || [ -x "$folder" ] || suil_unreadable "refused $k" "$folder"
    k=$((k + 1))
  done
}
suil_unreadable() { suil_refused "$1" "its state is unknown, because the user $(id -un) may not read $2"; }
suil_content() {
  folder=${1%/*}
  suil_enter "${folder:-/}"
  suil_open "${1##*/}"
  suil_line <&9
}
suil_stat() { stat -c '%f:%u:%g:%s:%U:%G' "$@" 2>/dev/null; }
# Sets $words to the code for the caller's arguments with these numbers, which start at 0.
suil_words() {
  words=
  for k in $1; do words="$words \"\${$((k + 1))}\""; done
}
suil_states() {
  k=0 there='' words='"$@"'
  for f do
    if [ -e "$f" ] || [ -L "$f" ]; then there="$there $k"; else words=; fi
    k=$((k + 1))
  done
  echo "there$there"
  [ -n "$there" ] || return 0
  [ -n "$words" ] || { suil_words "$there"; eval "set -- $words"; }
  # A path that vanished since then leaves a gap, so the answers are given once more, one by one.
  suil_stat "$@" || {
    echo again
    for f do
      suil_stat "$f" || { if [ -e "$f" ] || [ -L "$f" ]; then exit 1; fi; echo gone; }
    done
  }
  for f do
    [ ! -L "$f" ] || echo "link $(readlink "$f" | suil_line)"
  done
}
suil_sums() { for f do sha256sum < "$f" || exit 1; done; }
# Prints the files one after the other, in base64. GNU tar follows no link, even if another user swaps a file.
suil_joined() {
  if [ -n "$only_root" ]; then
    cat "$@" | base64 | tr -d '\n'
  else
    suil_enter "${run_folder:-/}"
    tar -cf - --hard-dereference --no-recursion --no-unquote "$@" | tar -xOf - | base64 | tr -d '\n'
  fi
}
suil_run() {
  [ $# -gt 0 ] || return 0
  text=$(suil_joined "$@" 2>/dev/null)
  [ ${#text} = $((4 * ((run_size + 2) / 3))) ] || { left=$((left + run_size)); return 0; }
  echo "contents$run $text"
  sent=$sent$run
}
# Sends the $wanted files with few processes. Adds " NUMBER:SIZE" to $sent for each.
suil_contents() {
  sent='' run='' run_size=0 run_folder=''
  [ $# -ge 2 ] && [ "$left" -gt 0 ] && sizes=$(stat -c %s "$@" 2>/dev/null) || return 0
  numbers="${wanted# } " first=yes
  for f do
    [ -z "$first" ] || set --
    first='' k=${numbers%% *} numbers=${numbers#* }
    read -r size
    # shellcheck disable=SC2154 # set earlier: $content_limit
    if [ "$left" -le 0 ] || [ "$size" -gt "$content_limit" ]; then continue; fi
    if [ "$run_size" -gt 1000000 ] || { [ -z "$only_root" ] && [ "${f%/*}" != "$run_folder" ]; }; then
      suil_run "$@"
      run='' run_size=0 run_folder=${f%/*}
      set --
    fi
    run="$run $k:$size" run_size=$((run_size + size)) left=$((left - size))
    if [ -n "$only_root" ]; then set -- "$@" "$f"; else set -- "$@" "./${f##*/}"; fi
  done <<EOF
$sizes
EOF
  suil_run "$@"
}
# Prints the digests in $sums, and sets $wanted to the files that differ from $known0, $known1 and so on.
suil_compare() {
  IFS='
'
  # shellcheck disable=SC2086 # split into lines
  set -- $sums
  unset IFS
  printf '%.64s\n' "$@"
  wanted=
  for k in $there; do
    eval "known=\$known$k"
    case $1 in ${known:-none}*) ;; *) wanted="$wanted $k" ;; esac
    shift
  done
}
suil_digests() {
  sum=$1; shift
  k=0 there='' words='"$@"'
  for f do
    if [ ! -f "$f" ] || [ -L "$f" ]; then words=
    elif [ -r "$f" ]; then there="$there $k"
    else words=; suil_unreadable "unreadable $k" "$f"
    fi
    k=$((k + 1))
  done
  echo "files$there"
  [ -n "$there" ] || return 0
  [ -n "$words" ] || suil_words "$there"
  sums=
  eval "sums=\$($sum $words)" || exit 1
  suil_compare
  suil_words "$wanted"
  eval "set -- $words"
  suil_contents "$@"
  for k in $wanted; do
    case $sent in *" $k:"*) shift; continue ;; esac
    if [ "$left" -le 0 ]; then
      echo "later $k"
    elif size=$(wc -c < "$1") && [ "$size" -le "$content_limit" ]; then
      if text=$(suil_content "$1" 2>&1); then
        echo "content $k $text"
        left=$((left - size))
      elif [ $? = 3 ]; then
        suil_refused "refused $k" "$text"
      fi
    fi
    shift
  done
}
