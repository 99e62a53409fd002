# Runs $question as $user, and prints its status and then its output. A service that hangs is an answer too.
# shellcheck disable=SC2154 # set earlier: $question, $user
# shellcheck shell=sh
if [ -z "$user" ]; then set -- sh -c "$question"
elif command -v runuser >/dev/null; then set -- runuser -s /bin/sh -c "$question" "$user"
else set -- su -s /bin/sh -c "$question" "$user"
fi
! command -v timeout >/dev/null || set -- timeout 20 "$@"
status=0
reply=$("$@" 2>&1) || status=$?
[ "$status" != 124 ] || reply='no answer within 20 seconds'
printf '%s\n%.65536s\n' "$status" "$reply"
