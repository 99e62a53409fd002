# Prints all groups. `suil_users NAME...` prints users, and `suil_password NAME` the digest of a password hash.
# shellcheck shell=sh
LC_ALL=C; export LC_ALL
awk -F : '{ if (NF >= 4) print "group:" $1 ":" $3 ":" $4 }' /etc/group || exit 1
# A directory service is asked only for the names that the host does not have. No name has a quote.
suil_users() {
  awk -F : -v OFS=: -v q="'" '
    BEGIN { for (i = 2; i < ARGC; i++) { name[i] = ARGV[i]; ARGV[i] = "" } }
    !($1 in line) { line[$1] = $0 }
    END {
      for (i = 2; i < ARGC; i++) if (!(name[i] in line)) missing = missing " " q name[i] q
      ask = "exec getent passwd" missing " 2>/dev/null"
      if (missing != "") while ((ask | getline) > 0) { $2 = "x"; found[$1] = $0; gid[$1] = $4 + 0 }
      for (user in found) {
        ask = "exec getent group " gid[user]
        if ((ask | getline) > 0) print "group:" $1 ":" $3 ":"
        close(ask)
      }
      for (i = 2; i < ARGC; i++) {
        if (name[i] in found) print "directory:" found[name[i]]
        else print "user:" (name[i] in line ? line[name[i]] : "")
      }
    }
  ' /etc/passwd "$@" || exit 1
}
suil_password() {
  printf 'password:'
  field=$(awk -F : -v name="$1" '$1 == name { print $2; exit }' /etc/shadow) || exit 1
  printf %s "$field" | sha256sum
}
