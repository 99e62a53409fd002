# `suil_ask PRODUCT INSTANCE SQL` prints the rows, or a word without a server. `SHOW GRANTS` prints the password hash
# after `TO`, so that part stays on the host.
# shellcheck shell=sh
suil_ask() {
  case $1 in
    postgresql) command -v psql && id -u postgres ;;
    *) command -v mariadb || command -v mysql ;;
  esac >/dev/null 2>&1 || { echo missing; return; }
  answer=$(printf '%s\n' "$3" | "suil_$1" "$2" 2>/dev/null) && status=0 || status=$?
  case $status$answer in
    0*) printf '%s\n' "$answer" |
      sed -e '/^GRANT /!b' -e 's/ TO .* WITH GRANT OPTION[A-Z_0-9. ]*$/ WITH GRANT OPTION/' -e t \
        -e 's/ TO .*//' ;;
    *answers*) echo "failed $(printf '%s\n' "$3" | "suil_$1" "$2" 2>&1 >/dev/null | grep ERROR | head -n 1)" ;;
    *) echo silent ;;
  esac
}
