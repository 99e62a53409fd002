# Functions that print the state, digest and content of files. $content_limit is the size of the largest file to print,
# and $left counts down the bytes that remain for diffs.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
only_root=yes
# shellcheck disable=SC2046 # joins the lines
suil_line() { printf %s $(base64); }
suil_refused() { printf '%s %s\n' "$1" "$(printf %s "$2" | suil_line)"; }
suil_ways() {
  k=0 only_root=
  for folder do
    why=$(suil_enter "$folder" 2>&1) || [ $? != 3 ] || suil_refused "refused $k" "$why"
    while [ ! -e "${folder:-/}" ]; do folder=${folder%/*}; done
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
suil_states() {
  k=0; there=
  for f do
    shift
    if [ -e "$f" ] || [ -L "$f" ]; then set -- "$@" "$f"; there="$there $k"; fi
    k=$((k + 1))
  done
  echo "there$there"
  [ $# -gt 0 ] || return 0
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
# Sends the content of many files with few processes. Adds " NUMBER:SIZE" to $sent for each.
suil_contents() {
  sent='' wanted=0 run='' run_size=0 run_folder=''
  for k in $there; do
    read -r sum
    suil_known "$k:${sum%% *}" || wanted=$((wanted + 1))
  done <<EOF
$sums
EOF
  [ "$wanted" -ge 2 ] && sizes=$(stat -c %s "$@" 2>/dev/null) || return 0
  numbers="$there " sizes="$sizes
" first=yes
  for f do
    [ -z "$first" ] || set --
    numbers=${numbers# }
    first='' k=${numbers%% *} size=${sizes%%[!0-9]*}
    numbers=${numbers#"$k"} sizes=${sizes#"$size"?}
    read -r sum
    # shellcheck disable=SC2154 # set earlier: $content_limit
    if suil_known "$k:${sum%% *}" || [ "$size" -gt "$content_limit" ]; then continue; fi
    if [ "$run_size" -gt 1000000 ] || { [ -z "$only_root" ] && [ "${f%/*}" != "$run_folder" ]; }; then
      suil_run "$@"
      run='' run_size=0 run_folder=${f%/*}
      set --
    fi
    run="$run $k:$size" run_size=$((run_size + size)) left=$((left - size))
    if [ -n "$only_root" ]; then set -- "$@" "$f"; else set -- "$@" "./${f##*/}"; fi
  done <<EOF
$sums
EOF
  suil_run "$@"
}
suil_digests() {
  sum=$1; shift
  k=0; there=
  for f do
    shift
    if [ ! -f "$f" ] || [ -L "$f" ]; then :
    elif [ -r "$f" ]; then set -- "$@" "$f"; there="$there $k"
    else suil_unreadable "unreadable $k" "$f"
    fi
    k=$((k + 1))
  done
  echo "files$there"
  [ $# -gt 0 ] || return 0
  sums=$($sum "$@") || exit 1
  suil_contents "$@"
  for k in $there; do
    read -r sum
    sum=${sum%% *}
    echo "$sum"
    case $sent in *" $k:"*) shift; continue ;; esac
    if ! suil_known "$k:$sum" && size=$(wc -c < "$1") && [ "$size" -le "$content_limit" ]; then
      if text=$(suil_content "$1" 2>&1); then
        echo "content $text"
        left=$((left - size))
      elif [ $? = 3 ]; then
        suil_refused refused "$text"
      fi
    fi
    shift
  done <<EOF
$sums
EOF
}
