# Finds the time sources and access rules of the host's own configuration that the data does not speak of.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier: the file $main, the $declared keywords, the default $pool, and $servers if the data has some
sources='server|pool|peer|refclock' folders='sourcedir|confdir|include'
limits='(cmd)?deny|bind[a-z]*|(cmd)?port|[a-z]*ratelimit|authselectmode'

is_taken_over() { [ -e "$main.kept" ] || suil_wrote "$main"; }

# Nobody has edited the file of the package.
is_stock() {
  [ -f "$main" ] && digest=$(sha256sum <"$main") || return
  { sha256sum /usr/share/chrony/chrony.conf; rpm -qf --qf '[%{FILEDIGESTS}\n]' "$main"; } 2>/dev/null | grep -q "^${digest%% *}"
}

# The package was removed, and has left its unedited file behind.
is_left_over() { [ ! -e /usr/sbin/chronyd ] && grep -qsxF "$(md5sum "$main")" /var/lib/ucf/hashfile; }

# Replaces the lines that name other files by their content.
inline() {
  while read -r key rest || [ -n "$key" ]; do
    case $key in
      confdir) for folder in $rest; do awk 1 "$folder"/*.conf; done | inline ;;
      sourcedir) for folder in $rest; do awk 1 "$folder"/*.sources; done ;;
      include) for file in $rest; do awk 1 "$file"; done | inline ;;
      *) printf '%s %s\n' "$key" "$rest" ;;
    esac
  done 2>/dev/null
}

# Like `lines`, it may replace the shell that calls it.
# The record counts, so that a later change by hand is undone. Without it, "# Kept from" marks the kept lines in the file.
found() {
  if [ -e "$main.kept" ]; then exec cat "$main.kept"
  elif is_taken_over; then exec sed -n '/^# Kept from/,/^$/p' "$main"
  elif [ -e "$main" ] && ! is_left_over; then
    awk 1 "$main"
    ! grep -qE "^[[:space:]]*($folders)" "$main" || inline <"$main" | grep -qiE "^($sources) " || echo "pool $pool iburst"
  else
    # chrony replaces systemd-timesyncd. Only the running service knows the servers from DHCP. A question would start it.
    if systemctl -q is-active systemd-timesyncd; then
      timedatectl show-timesync -p SystemNTPServers -p LinkNTPServers -p RuntimeNTPServers | sed -n 's/^[A-Za-z]*=\(.\)/NTP=\1/p'
    else
      grep -hs NTP /etc/systemd/timesyncd.conf /etc/systemd/timesyncd.conf.d/*.conf
    fi 2>/dev/null | awk '
      sub(/^ *NTP *=/, "") { if (!NF) all = ""; for (i = 1; i <= NF; i++) if (!index(all, " " $i " ")) all = all "server " $i " iburst\n" }
      END { printf "%s", all }'
  fi
}

# Filters a configuration. $1 is json or text.
lines() {
  record=
  [ ! -e "$main.kept" ] || record=1
  [ -z "$servers" ] || exec <<END
$(inline)
END
  exec awk -v show="$1" -v declared=" $declared " -v servers="$servers" -v record=$record -v sources="^($sources|$folders)\$" \
    -v access="^($limits|(cmd)?allow|local|broadcast|keyfile|acquisitionport|ntpsigndsocket|nosystemcert|nts[a-z]*)\$" '
    { sub(/\r$/, ""); $1 = $1; key = tolower($1) }
    index(tolower(declared), " " key " ") || (key ~ sources ? servers != "" : key !~ access) { next }
    show == "text" { print }
    { gsub(/[\\"]/, "\\\\&"); json = json (json == "" ? "" : ",") "\"" $0 "\""; record = 1; if (key ~ sources) source = 1 }
    END { if (show == "json") printf "{\"record\":%s,\"source\":%s,\"lines\":[%s]}\n", record ? "true" : "false", source ? "true" : "false", json }'
}
