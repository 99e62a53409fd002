# Makes logrotate judge a single rule as it does in its daily run on Ubuntu.
# shellcheck shell=sh
# With a `su` for all rules, it accepts a folder in which a group may write.
accepted='^$'
! sed '/^[[:space:]]*include[[:space:]]/q' /etc/logrotate.conf 2>/dev/null | grep -q '^[[:space:]]*su[[:space:]]' ||
  accepted='has insecure permissions'
# Old versions report an error until their first run has made the state file.
logrotate() { command logrotate -s /dev/null "$@" 2>&1 | grep -v "$accepted"; }
