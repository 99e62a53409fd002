# Prints the time, and then what has happened after $since, in order: the jobs of services, the commands that
# call "logger -t command", and the last write of each file in /srv, by which other commands show.
# shellcheck disable=SC2154 # the caller sets the time
# shellcheck shell=sh
date +%s.%6N
journalctl --sync
{
  journalctl -q -o short-unix --since "@$since" _PID=1 + SYSLOG_IDENTIFIER=command | awk '
    $3 ~ /^command/ { $2 = ""; $3 = "command"; print; next }
    { sub(/[.]$/, "") }
    $5 !~ /[.]service$/ || $5 ~ /^(user|systemd-|suil-undo|run-|ssh@|apt-daily|dbus|logrotate|man-db|e2scrub|dpkg-db|fstrim)/ { next }
    $4 == "Started" || $4 == "Finished" { print $1, "start", $5 }
    $4 == "Stopped" { print $1, "stop", $5 }
    $4 == "Reloaded" { print $1, "reload", $5 }'
  find /srv -name .git -prune -o ! -type d -newermt "@$since" -printf '%T@ write %p\n'
} | LC_ALL=C sort -n | awk '{ $1 = ""; print substr($0, 2) }'
