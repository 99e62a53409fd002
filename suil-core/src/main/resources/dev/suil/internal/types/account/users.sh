# Prints all groups. `suil_users NAME...` prints users, and `suil_password NAME` the digest of a password hash.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
awk -F : '{ if (NF >= 4) print "group:" $1 ":" $3 ":" $4 }' /etc/group || exit 1
suil_users() {
  awk -F : '
    BEGIN { for (i = 2; i < ARGC; i++) { name[i] = ARGV[i]; ARGV[i] = "" } }
    !($1 in line) { line[$1] = $0 }
    END { for (i = 2; i < ARGC; i++) print "user:" (name[i] in line ? line[name[i]] : "") }
  ' /etc/passwd "$@" || exit 1
}
suil_password() {
  printf 'password:'
  field=$(awk -F : -v name="$1" '$1 == name { print $2; exit }' /etc/shadow) || exit 1
  printf %s "$field" | sha256sum
}
