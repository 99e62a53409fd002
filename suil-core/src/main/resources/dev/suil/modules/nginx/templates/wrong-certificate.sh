# After suil/certificate-dates.sh and other-names.sh: `wrong_certificate SITE NAME...` prints why clients would refuse the
# certificate in $new for the site, unless they refuse the one on the host for the same reason.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: $new
wrong_certificate() {
  site=$1 installed=/etc/nginx/tls/$1.crt
  suil_wrong_dates "$installed" "nginx.sites.$site.tls.certificate"
  for host do
    # Health checks ask for an address or a name without a domain, and verify no certificate.
    case $host in *.*[a-z]*) ;; *) continue ;; esac
    other_names /dev/stdin "$host" >/dev/null <<END || continue
$new
END
    other_names "$installed" "$host" >/dev/null &&
      grep -sB 1 -F "ssl_certificate $installed;" /etc/nginx/nginx.conf | tr ' ;' '[\n*]' | grep -qxF "$host" ||
      echo "nginx.sites.$site.tls.certificate is not for $host: set one that has this name, or remove the name from the site"
  done
}
