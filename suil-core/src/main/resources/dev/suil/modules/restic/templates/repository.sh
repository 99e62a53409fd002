# Creates the repository, or replaces its old passwords "$@" with $RESTIC_PASSWORD. At every step, the password in
# /etc/restic/environment opens the repository.
# shellcheck shell=sh
fail() { printf '%s\n' "$@" >&2; exit 1; }
# Fails if the password is wrong. After any other error, nothing is known about it, so the script ends.
fits() {
  found=$(RESTIC_PASSWORD=$1 restic --no-lock cat config 2>&1) && return
  case $found in *'wrong password'*) return 1 ;; esac
  fail "$found"
}
add_key() {
  case $RESTIC_PASSWORD in *"
"*) fail 'restic cannot change to a password with a line break: remove it from restic.password' ;; esac
  for old; do
    fits "$old" || continue
    RESTIC_PASSWORD=$old restic unlock &&
      printf '%s\n' "$RESTIC_PASSWORD" | RESTIC_PASSWORD=$old restic key add && fits "$RESTIC_PASSWORD" && return
    fail 'the new password could not be added; the old one still works'
  done
  [ $# = 0 ] || fail 'neither restic.password nor one of restic.old_passwords opens the repository'
  fail 'restic.password does not open the repository: to change it, put the old one into restic.old_passwords'
}
# An undo of this apply restores the file as it is after this command. The old password would be of no use then.
save_password() (
  file=/etc/restic/environment place=$RESTIC_REPOSITORY new=$RESTIC_PASSWORD
  [ -e "$file" ] || exit 0
  # shellcheck disable=SC1090 # a file of the host
  . "$file"
  [ "$RESTIC_REPOSITORY" = "$place" ] && [ "$RESTIC_PASSWORD" != "$new" ] || exit 0
  umask 077
  { cat "$file" && printf '%s\n' "$new" | sed "s/'/'\\\\''/g; 1s/^/RESTIC_PASSWORD='/; \$s/\$/'/"; } >"$file.new" &&
    sync "$file.new" && mv "$file.new" "$file" && sync /etc/restic
)

if ! found=$(restic --no-lock cat config 2>&1); then
  case $found in
    *'wrong password'*) add_key "$@" ;;
    *) restic init || fail "$found"; exit ;;
  esac
fi
for old; do
  while [ "$old" != "$RESTIC_PASSWORD" ] && fits "$old"; do
    save_password && restic unlock &&
      key=$(RESTIC_PASSWORD=$old restic key list | sed -n 's/^ *\*\([0-9a-f][0-9a-f]*\) .*/\1/p') && [ -n "$key" ] &&
      restic key remove "$key" && continue
    fail 'the old password still opens the repository: apply again when no backup is running'
  done
done
