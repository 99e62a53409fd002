# The include "suil/certificate-dates.sh" of ready modules. `validate` replaces a percent sign that is followed by an s.
# shellcheck shell=sh
# Arguments: FILE NAME. Prints why clients would refuse the dates of the certificate in $new, unless FILE has it already.
# shellcheck disable=SC2154 # set earlier: $new
suil_wrong_dates() (
  ask() {
    openssl x509 -noout "$@" 2>/dev/null <<END
$new
END
  }
  digest=$(ask -fingerprint) && [ "$digest" != "$(openssl x509 -noout -fingerprint -in "$1" 2>/dev/null)" ] || exit 0
  start=$(ask -startdate) end=$(ask -enddate)
  case $(ask -checkend 0) in *'will expire'*) echo "$2 expired on ${end#*=}: set a renewed one" ;; esac
  # The clock of the host may be late.
  [ "$(date -ud "${start#*=}" +%Y%m%d%H)" -le "$(date -ud '1 hour' +%Y%m%d%H)" ] ||
    echo "$2 is valid only from ${start#*=}: apply it then"
)
