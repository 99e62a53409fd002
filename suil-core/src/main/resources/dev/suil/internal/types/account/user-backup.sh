# Saves and restores what closing changes in the account $1. See Backup.Script.
# shellcheck disable=SC2154 # the undo sets $saved
# shellcheck shell=sh
save() {
  awk -F : -v name="$1" '
    FILENAME == "/etc/passwd" && $1 == name { account = $5 ":" $7 }
    FILENAME == "/etc/shadow" && $1 == name { shadow = $2 ":" $8 }
    FILENAME == "/etc/group" && index("," $4 ",", "," name ",") { groups = groups " " $1 }
    END { print account ":" shadow ":" groups }' /etc/passwd /etc/shadow /etc/group >"$saved"
}
restore() {
  IFS=: read -r comment shell password expires groups <"$saved"
  usermod -c "$comment" -s "$shell" -- "$1"
  chage -E "${expires:--1}" -- "$1"
  printf '%s:%s\n' "$1" "$password" | chpasswd -e
  for group in $groups; do gpasswd -a "$1" -- "$group" || left "the membership of $1 in $group"; done
}
