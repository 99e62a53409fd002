# After client.sh: prints why the server restarts, if it has its keys only in memory. $new is the next redis.conf without
# the settings $secrets, because the command of a risk can hold no secret.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
file=/etc/redis/redis.conf
[ -e $file ] && systemctl -q is-active redis-server && ! is_empty || exit 0
save=$(client CONFIG GET save 2>/dev/null)
case $save in
  save) client CONFIG GET appendonly | grep -qx no || exit 0 ;;
  save*) exit 0 ;;
  *) grep -qs '^save ""' $file /etc/redis/limits.conf && [ -z "$(setting save)" ] && [ "$(setting appendonly)" != yes ] || exit 0 ;;
esac

public() { awk -v secrets="$secrets" '!index(secrets, " " $1 " ")'; }
# The module has a change. Unless a secret setting is new, a new limit explains that.
may_have_new_secret() {
  for name in $secrets; do grep -q "^$name " $file || return 0; done
  [ "$(setting maxmemory /etc/redis/limits.conf)" = "$memory" ]
}
if [ "$(public <$file)" != "$(printf '%s\n' "$new" | public)" ] || differs_from_start $file; then
  echo 'a new redis.conf restarts it'
elif [ "$save" != save ]; then
  echo 'it refuses CONFIG, so a new password or limit restarts it'
elif [ "$secrets" != ' ' ] && may_have_new_secret; then
  echo "it restarts if a secret has changed:${secrets% }"
fi
