# The results of subjects and parts, for .ci/run. Each attempt has a numbered folder with the files of OutcomeLists.java:
#
#   COMMIT/SELECTION-K-of-N/ATTEMPT/started   the project's files when it started. It goes when they are found unedited
#   COMMIT/SELECTION-K-of-N/ATTEMPT/failed    exists if it came to its end, and did not pass
#   COMMIT/SELECTION-K-of-N/done              exists when all of it has passed
# shellcheck shell=bash

commit=$(git rev-parse --short=12 HEAD 2>/dev/null) || commit=0000
seed=${SUIL_CI_SEED:-$((16#${commit:0:4}))}

project_files() {
  if [ "$commit" = 0000 ]; then
    find . -name target -prune -o -type f -print0 | sort -z
  else
    git ls-files -z --cached --others --exclude-standard
  fi
}

# Uncommitted changes, another seed and another old release make other results. Without Git, every file counts.
changes=$(
  if [ "$commit" = 0000 ]; then
    project_files | xargs -0 cksum
  else
    git diff --no-ext-diff --binary HEAD
    git ls-files -z --others --exclude-standard | xargs -0 -r cksum
  fi
  printf %s "${SUIL_CI_SEED:+seed $seed}${SUIL_CI_OLD:-}"
)
version=$commit${changes:+-$(sha256sum <<<"$changes" | cut -c1-8)}

results() { # SELECTION K/N
  printf '%s/%s/%s-%s\n' "$(realpath -m "${SUIL_CI_RESULTS:-${XDG_CACHE_HOME:-$HOME/.cache}/suil-ci}")" "$version" "$1" "${2/\//-of-}"
}
attempts() { find "$1" -mindepth 1 -maxdepth 1 -type d 2>/dev/null | wc -l; }
last_attempt() { echo "$1/$(attempts "$1")"; }
file_times() { project_files | xargs -0 stat -c '%y %n' 2>/dev/null; }
start_attempt() { mkdir -p "$1/$(($(attempts "$1") + 1))" && { file_times >"$(last_attempt "$1")/started" || :; }; }

# An attempt during which a file was edited has tested something else, even if the edit is undone.
keep_if_unedited() { # FOLDER
  local last
  last=$(last_attempt "$1")
  [ -e "$last/started" ] || return 0
  if cmp -s <(file_times) "$last/started"; then
    rm "$last/started"
  else
    rm -r "$last"
    echo 'Files were edited after the last run started, so its results are not kept. Use a second clone for long runs.'
    return 1
  fi
}

passed() { cat "$1"/*/passed 2>/dev/null; }
failed_classes() { awk -F '\t' '$4 > 0 { print $2 }' "$1/classes" 2>/dev/null; } # ATTEMPT

missing() { # N
  local number selection folder last status=0
  for ((number = 1; number <= $1; number++)); do
    for selection in all emulated; do
      folder=$(results "$selection" "$number/$1")
      [ ! -e "$folder/done" ] || continue
      status=1
      last=$(last_attempt "$folder")
      if [ -d "$last" ]; then
        if [ -e "$last/failed" ]; then
          echo ".ci/run $selection $number/$1: has failed. See $last"
        else
          echo ".ci/run $selection $number/$1: was stopped. Test methods that have passed: $(passed "$folder" | wc -l)"
        fi
        failed_classes "$last" | sed 's/^/  failed: /'
        [ ! -s "$last/skipped" ] || sed 's/^/  skipped: /' "$last/skipped"
      else
        echo ".ci/run $selection $number/$1: has not run"
      fi
      break
    done
  done
  [ $status != 0 ] || echo "All $1 parts have passed on $version."
  return $status
}
