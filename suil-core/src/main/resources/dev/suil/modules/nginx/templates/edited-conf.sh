# Prints the sites and the directives that were added by hand to the nginx.conf of the package. Values may be secret.
# shellcheck shell=sh
if [ ! -f /etc/nginx/nginx.conf ] || suil_wrote /etc/nginx/nginx.conf; then exit 0; fi
# Red Hat's own file has a site.
case $(rpm -qf --qf '[%{FILEDIGESTS} %{FILENAMES}\n]' /etc/nginx/nginx.conf 2>/dev/null) in
  *"$(sha256sum </etc/nginx/nginx.conf | cut -c 1-64) /etc/nginx/nginx.conf"*) exit ;;
esac
sed 's/#.*//' /etc/nginx/nginx.conf | tr '\n' ' ' | tr ';{}' '[\n*]' | awk '
  $1 ~ /^(user|pid|include|events|http|sendfile|tcp_nopush|types_hash_max_size|default_type|gzip|server_tokens)$/ { next }
  $1 ~ /^(worker_(processes|connections|cpu_affinity)|(error|access)_log|ssl_(protocols|prefer_server_ciphers))$/ { next }
  $1 == "server_name" { $1 = "site"; print; next }
  $1 ~ /^[a-z][a-z0-9_]*$/ && !seen[$1]++ { print $1 }'
