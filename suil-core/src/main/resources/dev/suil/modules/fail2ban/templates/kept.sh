# Finds the settings of the host's own jail.local that the data does not speak of.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $declared has each SECTION/NAME
main=/etc/fail2ban/jail.local
# fail2ban reads this file after those of the package, and before jail.local.
record=/etc/fail2ban/jail.d/zz-kept.conf

is_taken_over() { [ -e $record ] || [ ! -e $main ] || suil_wrote $main; }

kept() {
  is_taken_over || awk -v declared=" $declared " '
    function has(name) { return index(declared, " " name " ") }
    /^[ \t\r]*([#;]|$)/ { next }
    /^\[/ { header = section = $0; gsub(/^\[|\].*/, "", section); next }
    /^[^ \t]/ {
      name = tolower($0); sub(/[ \t]*[=:].*/, "", name)
      keep = section != "INCLUDES" && !has(section "/" name) && !(has(section "/enabled") && has("DEFAULT/" name))
    }
    keep { if (header != "") print header; header = ""; print }' $main
}
