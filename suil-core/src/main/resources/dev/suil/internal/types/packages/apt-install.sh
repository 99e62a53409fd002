# `suil_install PACKAGE...` installs packages. `$options` are passed to apt.
# shellcheck shell=sh
suil_present() { suil_states | sed -e '/^not-installed /d' -e '/^config-files /d' -e 's/.* //'; }
suil_removed() { suil_states | sed -n 's/^config-files //p'; }
suil_since() { grep -v -x -F -e "$1" | tr '\n' ' '; }
# What is new is removed again if something fails, but never purged: that could delete data.
# dpkg keeps a new package that an upgraded one needs. apt would remove both.
suil_install() {
  # apt would drop a plus from the end of an unknown name.
  for suil_word do
    shift
    case $suil_word in *[:=]*) ;; *+) suil_word=$suil_word:native ;; esac
    set -- "$@" "$suil_word"
  done
  present=$(suil_present) removed=$(suil_removed) marks=/var/lib/apt/extended_states
  known=$(cat "$marks" 2>/dev/null) || :
  [ -z "${suil_apt_folder:-}" ] || touch "$suil_apt_folder/go" 2>/dev/null || :
  # shellcheck disable=SC2086
  # shellcheck disable=SC2154 # set earlier: $options
  why=$(suil_apt install --allow-downgrades $options -- "$@") && return 0
  printf '%s\n' "$why"
  new=$(suil_present | suil_since "$present")
  # shellcheck disable=SC2086
  [ -z "$new" ] || suil_patiently dpkg --remove -- $new >/dev/null || :
  suil_half
  new=$(suil_states | sed -n 's/^installed //p' | suil_since "$present")
  files=$(suil_removed | suil_since "$removed")
  # dpkg does not know what apt has noted of the packages that are removed again.
  if [ -n "$half$new" ]; then
    :
  elif [ -z "$known" ]; then
    rm -f "$marks"
  else
    cp -p "$marks" "$marks.new" && printf '%s\n\n' "$known" >"$marks.new" && mv "$marks.new" "$marks"
  fi
  # shellcheck disable=SC2086
  [ -z "$new" ] || printf '%s install\n' $new | dpkg --set-selections
  [ -z "$new" ] || echo "left behind: ${new% }"
  [ -z "$files" ] || echo "left behind: the configuration files of ${files% }"
  [ -z "$half$new$files" ] || printf '%s\n' "$why" | tail -n 1
  return 1
}
