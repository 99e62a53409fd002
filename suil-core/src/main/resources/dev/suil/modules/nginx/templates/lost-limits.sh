# Prints the access rules for all sites in a hand-made nginx.conf that are not among the names in $declared.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
[ ! -f /etc/nginx/nginx.conf ] || suil_wrote /etc/nginx/nginx.conf ||
  sed 's/#.*//' /etc/nginx/nginx.conf | tr '\n' ' ' | sed 's/[;{}]/ &\n/g' | awk -v declared=" $declared " '
    $NF == "{" && !depth++ { block = $1 }
    $NF == "}" { depth-- }
    depth == 1 && block == "http" && $1 ~ /^(allow|deny|auth_basic|auth_basic_user_file|auth_request|ssl_verify_client|ssl_crl)$/ &&
        $2 != "off" && !index(declared, " " $1 " ") {
      $NF = ""; sub(/ $/, "")
      print "nginx.conf has \047" $0 "\047: to keep it, set nginx.settings.http." $1 "; to drop it, add " $1 " to nginx.drop"
    }'
