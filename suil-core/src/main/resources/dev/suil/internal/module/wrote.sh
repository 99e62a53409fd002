# The include "suil/wrote.sh" of modules. `suil_wrote PATH` succeeds if the file is one that this module wrote, or found
# exactly as it declared it. The host's state decides:
#   - A file that the ledger does not list with its whole content is someone else's, such as one with an edited line.
#   - A file with the content that the ledger or the journal has for this module is the module's.
#   - A listed file with other content was edited if it still has a comment from the module's templates. If not, it was
#     replaced.
# The signs of older releases count for such a file too, and on a host without the ledger of a successful apply.
#
# ModuleContent sets $suil_wrote_module and $suil_wrote_comments. This text passes through the template engine, and
# `validate` replaces a percent sign that is followed by an s.
# shellcheck disable=SC2154
# shellcheck shell=sh
suil_wrote() {
  [ -f "$1" ] || return 1
  for suil_word in $(suil_ledger_of "$1"); do
    case $suil_word in
      commented) return 0 ;;
      unsure) suil_has_old_sign "$1"; return ;;
      *) case $(sha256sum "$1") in "$suil_word"* | "\\$suil_word"*) return 0 ;; esac ;;
    esac
  done
  return 1
}
# Prints "commented", or the digests of what the module wrote and then "unsure" unless the ledger rules the file out.
# It replaces the subshell that calls it.
suil_ledger_of() {
  export state="${SUIL_NODE_STATE:-/var/lib/suil}" file="$1" module="$suil_wrote_module" comments="$suil_wrote_comments"
  exec awk '
    function listed(ledger,   at, count, groups, entry) {
      if (!(at = index(ledger, key))) return 0
      count = split(substr(ledger, 1, at), groups, /"module":"/)
      entry = substr(ledger, at + length(key)); sub(/"key":".*/, "", entry)
      if (entry ~ /"(ATTRIBUTES|SEED|DOWNLOAD|KEY)"/) return 0
      while (index(groups[count], ENVIRON["module"] "\"") == 1 && match(entry, /("CONTENT",|"TARGET",|"PRECIOUS",|"left":)"[0-9a-f]+"/)) {
        digests = digests " " substr(entry, RSTART + RLENGTH - 33, 32); entry = substr(entry, RSTART + RLENGTH)
      }
      return 1
    }
    BEGIN {
      key = ENVIRON["file"]; gsub(/["\\]/, "\\\\&", key); key = "\"key\":\"file " key "\""
      getline state <(ENVIRON["state"] "/state.json")
      known = listed(state)
      count = split(ENVIRON["comments"], comment, "|")
      while (known && (getline line <ENVIRON["file"]) > 0)
        for (i = 1; i <= count; i++) if (index(line, comment[i])) { print "commented"; exit }
      while ((getline line <(ENVIRON["state"] "/journal")) > 0) listed(line)
      print digests, (known || !index(state, "\"things\":[") || !index(state, "\"digests\":{\"") ? "unsure" : "")
    }'
}
# How the ready modules up to 0.4.0 recognized their files.
suil_has_old_sign() {
  case $1 in
    */sshd_config) grep -q '^# The first value wins: these files' "$1" ;;
    */chrony.conf)
      grep -q '^# Kept from' "$1" || {
        grep -qE '^(server|pool) .* iburst$' "$1" && case $(awk '{ print $1 }' "$1" | tr '\n' ' ') in
          *'driftfile ntsdumpdir makestep rtcsync '*) grep -qs chrony /var/lib/suil/state.json ;;
          server*ntsdumpdir* | pool*ntsdumpdir*) grep -qsxF "$1" /var/lib/suil/originals.list ;;
          *) false ;;
        esac
      }
      ;;
    */jail.local)
      case $(head -n 2 "$1" | tr -d '\n') in '[DEFAULT]ignoreip ='*) ;; *) return 1 ;; esac
      grep -qsxF "$1" /var/lib/suil/originals.list || grep -qF 'reset) by authenticating user <F-USER>' "$1"
      ;;
    */pwquality.conf | */faillock.conf)
      grep -q '^# Kept from' "$1" || { grep -qsxF "$1" /var/lib/suil/originals.list && [ -e /etc/modprobe.d/hardening.conf ]; }
      ;;
    *) grep -q '^# Changes made here by hand' "$1" ;;
  esac
}
