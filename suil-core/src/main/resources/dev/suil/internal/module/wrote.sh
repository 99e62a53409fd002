# The include "suil/wrote.sh" of modules. `suil_wrote PATH` succeeds if the file is one that this module wrote, or found
# exactly as it declared it. The host's state decides:
#   - A file that the ledger does not list with its whole content is someone else's, such as one with an edited line.
#   - A file with the content that the ledger or the journal has for this module is the module's.
#   - A listed file with other content was edited if it still has a comment from the module's templates. If not, it was
#     replaced.
# The signs in suil_has_old_sign count for such a file too, and on a host without the ledger of a successful apply.
# LedgerList and LedgerLines describe the lines that this reads.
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
# Sets $list to the list that belongs to the host's state, or to /dev/null. Call it in a subshell.
suil_ledger_list() {
  state=${SUIL_NODE_STATE:-/var/lib/suil} digest=/dev/null
  [ ! -r "$state/state.json" ] || digest=$state/state.json
  digest=$(exec sha256sum <"$digest")
  for list in "$state/ledger.list" "${SUIL_LEDGER_LIST:-}"; do
    [ ! -r "$list" ] || [ "$(exec tail -c 65 "$list")  -" != "$digest" ] || return 0
  done
  list=/dev/null
}
# Prints "commented", or the digests of what the module wrote and then "unsure" unless the ledger rules the file out.
# It replaces the subshell that calls it.
suil_ledger_of() {
  suil_ledger_list
  export list journal="$state/journal" file="$1" module="$suil_wrote_module" comments="$suil_wrote_comments"
  exec awk '
    function listed(line,   column) {
      if (!index(line, "\t" path "\t") || split(line, column, "\t") != 5 || column[2] != path || column[5] == "") return 0
      if (column[5] == ENVIRON["module"] "") digests = digests " " column[4]
      return 1
    }
    BEGIN {
      for (i = 1; (c = substr(ENVIRON["file"], i, 1)) != ""; i++)
        path = path (c == "\\" ? "\\134" : c == "\n" ? "\\012" : c == "\t" ? "\\011" : c)
      while ((getline line <ENVIRON["list"]) > 0)
        if (line == "complete") complete = 1
        else if (line == "journal") sent = 1
        else if (listed(line) && !sent) known = 1
      count = split(ENVIRON["comments"], comment, "|")
      while (known && (getline line <ENVIRON["file"]) > 0)
        for (i = 1; i <= count; i++) if (index(line, comment[i])) { print "commented"; exit }
      while ((getline line <ENVIRON["journal"]) > 0) listed(line)
      print digests, (known || !complete ? "unsure" : "")
    }'
}
# Recognizes a file of a ready module by its text, for a host whose state cannot tell.
suil_has_old_sign() {
  case $1 in
    */sshd_config) grep -q '^# The first value wins: these files' "$1" ;;
    */chrony.conf)
      grep -q '^# Kept from' "$1" || {
        grep -qE '^(server|pool) .* iburst$' "$1" && case $(awk '{ print $1 }' "$1" | tr '\n' ' ') in
          *'driftfile ntsdumpdir makestep rtcsync '*) (suil_ledger_list; grep -qx chrony "$list") ;;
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
