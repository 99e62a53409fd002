# Prints possible differences from a fresh installation of Debian, and the data to check them. Changes nothing.
# Each line starts with a word that says what it is. Its fields are separated by tabs and never empty. Names with
# control characters are left out. SKIPPED is a shell pattern for files with contents that must not be read.
scripts='/var/lib/dpkg/info/*.preinst /var/lib/dpkg/info/*.postinst /var/lib/dpkg/info/*.config /var/lib/dpkg/info/*.postrm'
tab=$(printf '\t')
sed "s/^/os$tab=/" /etc/os-release
printf 'uid\t%s\nname\t%s\n' "$(id -u)" "$(uname -n)"
command -v dpkg-query >/dev/null || { echo end; exit; }

# Packages: which are installed, chosen by hand, held, and in no repository.
dpkg-query -W -f 'package\t${binary:Package}\t${db:Status-Status}\t=${Priority}\t${Essential}\t=${Pre-Depends}, ${Depends}\n'
manual=$(apt-mark showmanual)
printf '%s\n' "$manual" | sed "s/^/manual$tab/"
apt-mark showhold | sed "s/^/held$tab/"
[ -z "$(find /var/lib/apt/lists -name '*Packages*' -print -quit)" ] ||
  LANGUAGE= apt-cache policy $manual | awk -v OFS='\t' '
    /^[^ ]/ { if (local) print "local", package; package = $1; sub(/:$/, "", package); local = 1 }
    / [a-z+]+:/ && $1 ~ /^-?[0-9]+$/ { local = 0 }
    END { if (local) print "local", package }'

# When dpkg ran, in local time, and when it unpacked packages, in seconds. Together they show the time zone of the log.
find /var/lib/dpkg/info -name '*.list' -printf 'unpacked\t%f\t%T@\n'
logs=$(ls -tr /var/log/dpkg.log* 2>/dev/null)
[ -z "$logs" ] || zcat -f $logs | awk -v OFS='\t' '
  $3 == "startup" { if (last != "") print "run", first, last, "=" some; first = $1 "T" $2; some = ""; count = 0 }
  $3 == "status" && $4 == "unpacked" && count < 20 { some = some " " $1 "T" $2 "=" $5; count++ }
  { last = $1 "T" $2; if (first == "") first = last }
  END { if (last != "") print "run", first, last, "=" some }'

# Files that belong to no package, and changed configuration files, each with the packages to which its folder belongs.
changed=$(dpkg-query -W -f '${db:Status-Status}\n${Conffiles}\n' | awk '
  /^[a-z]/ { installed = $1 == "installed" }
  /^ / && installed && NF == 2 { print $2 "  " $1 }' | md5sum -c --quiet 2>/dev/null | sed 's/: FAILED.*//')
[ -z "$changed" ] || printf '%s\n' "$changed" | sed "s/^/changed$tab/"
homes=$(cut -d : -f 6 /etc/passwd | sort -u | grep -E '^/(root|home/.+|srv/.+|opt/.+|var/.+)$' | while IFS= read -r home; do
  [ ! -d "$home" ] || printf '%s\n' "$home"
done)
printf '%s\n' "$homes" | sed "s/^/home$tab=/"
suil_entries() {
  printf '%s\n\n' "$changed"
  set -- -printf '%p\t%y\t%m\t%u\t%g\t%T@\t%s\t=%l\n'
  find /etc /usr/local/bin /usr/local/sbin /usr/local/etc /usr/local/lib/systemd /usr/local/share/ca-certificates \
    /usr/share/keyrings /var/spool/cron/crontabs -xdev -name '*[[:cntrl:]]*' -prune -o \
    '(' -path /etc/alternatives -o -path '/etc/rc[0-9S].d' -o -name .git -o -name .bzr -o -name .hg ')' -prune -o \
    -type l '(' -path '/etc/ssl/certs/*' -o -lname '*[[:cntrl:]]*' ')' -o '(' -type f -o -type l -o -type d ')' "$@"
  find /opt /srv /var/www /usr/local/lib /usr/local/share /usr/local/src -mindepth 1 -maxdepth 1 \
    ! -name '*[[:cntrl:]]*' "$@"
  printf '%s\n' "$homes" | while IFS= read -r home; do
    find "$home/" -maxdepth 1 -type f '(' -name .pgpass -o -name .my.cnf -o -name .netrc -o -name .forward ')' "$@"
    find "$home/.ssh" -maxdepth 1 '(' -type d -o -type f '(' -name authorized_keys -o -name authorized_keys2 -o -name config -o -name 'id_*' ')' ')' "$@"
  done
}
# A link that a package makes only once, so that it stays away if it was removed.
suil_removed() {
  if [ -e "/var/lib/dpkg/info/$1.postinst" ] && [ ! -L "$2" ]; then
    printf 'entry\t%s\t-\t0\t-\t-\t0\t0\t=\t=%s\n' "$2" "$1"
  fi
}
entries=$(
suil_removed nginx-common /etc/nginx/sites-enabled/default
suil_removed apache2 /etc/apache2/sites-enabled/000-default.conf
suil_entries 2>/dev/null | awk -F '\t' -v OFS='\t' '
  FILENAME != "-" {
    if (FILENAME != list) {
      package = list = FILENAME
      sub(/.*\//, "", package)
      sub(/(:[a-z0-9-]+)?[.]list$/, "", package)
    }
    if ($0 ~ /^\/(etc|opt|srv|var\/www|var\/spool\/cron|usr\/local|usr\/share\/keyrings)\//) {
      owners[$0] = owners[$0] " " package
    } else if ($0 ~ /\/lib\/systemd\/system\/[^\/]*[.][a-z]+$/) {
      unit = $0
      sub(/.*\//, "", unit)
      print "unit", package, unit
    }
    next
  }
  $0 == "" { listed = 1; next }
  !listed { changed[$0]; next }
  !($1 in owners) || $1 in changed {
    seen[$1]
    for (above = $1; above != "" && !(above in owners); ) sub(/\/[^\/]*$/, "", above)
    gsub(/\/\/+/, "/", $1)
    print "entry", $0, "=" owners[above]
  }
  END {
    for (path in changed) if (path != "" && !(path in seen)) print "entry", path, "-", 0, "-", "-", 0, 0, "=", "=" owners[path]
  }' /var/lib/dpkg/info/*.list -)
printf '%s\n' "$entries"

# Which of these the scripts of packages name, and which are as ucf installed them.
printf '%s\n' "$entries" | awk -F '\t' '$1 == "entry" && $3 != "d" { print $2 }' |
  grep -o -h -F -f - $scripts | sort -u | sed "s/^/named$tab/"
[ ! -e /var/lib/ucf/hashfile ] ||
  md5sum -c /var/lib/ucf/hashfile 2>/dev/null | sed -n "s/^\(.*\): OK$/original$tab\1/p"

# Accounts, and those that packages create.
sed "s/^/user$tab=/" /etc/passwd
sed "s/^/group$tab=/" /etc/group
awk -F : -v OFS='\t' '$2 ~ /^!?[$]/ { print "password", $1, $2 }' /etc/shadow
makers=$(grep -l -E 'adduser|useradd|addgroup|groupadd|usermod|sysusers' $scripts)
awk -F : '$3 >= 100 && $3 < 1000 { print $1 }' /etc/passwd /etc/group | sort -u |
  grep -o -h -w -F -f - $makers /usr/lib/sysusers.d/* 2>/dev/null | sort -u | sed "s/^/packaged$tab/"
lines=$(grep -h -E 'adduser|usermod|gpasswd' $makers)
awk -F : '$4 != "" { gsub(/,/, " ", $4); print $1, $4 }' /etc/group | while read -r group users; do
  for user in $users; do
    ! printf '%s\n' "$lines" | grep -w -F -e "$user" | grep -q -w -F -e "$group" || printf 'joined\t%s\t%s\n' "$user" "$group"
  done
done

# Services: which ones packages enabled, and which are active.
helper=/var/lib/systemd/deb-systemd
find $helper-helper-enabled -type f -path '*.wants/*' -printf 'enabled\t%P\noriginal\t/etc/systemd/system/%P\n' 2>/dev/null
find $helper-user-helper-enabled -type f -path '*.wants/*' -printf 'original\t/etc/systemd/user/%P\n' 2>/dev/null
systemctl show -p Id,ActiveState '*.service' '*.timer' '*.socket' '*.path' 2>/dev/null | awk -F = -v OFS='\t' '
  $1 == "Id" { id = $2 }
  $1 == "ActiveState" { state = $2 }
  $0 == "" && state == "active" { print "active", id }
  END { if (state == "active") print "active", id }'

# Kernel settings that files set, with their present values; * if this host cannot change one.
cat /etc/sysctl.conf /etc/sysctl.d/*.conf 2>/dev/null | sed -n 's/^[[:space:]]*-\{0,1\}\([a-z][^=[:space:]]*\)[[:space:]]*=.*/\1/p' |
  sort -u | while IFS= read -r name; do
    path=$name
    case ${name%%[./]*} in "${name%%.*}") path=$(printf %s "$name" | tr ./ /.);; esac
    [ -e "/proc/sys/$path" ] || continue
    value='*'
    [ ! -w "/proc/sys/$path" ] || value=$(cat "/proc/sys/$path" | tr -s '[:space:]' ' ' | sed 's/ $//')
    printf 'sysctl\t%s\t=%s\n' "$name" "$value"
  done

# Mounts, and alternatives that are selected by hand.
awk -v OFS='\t' '{ print "mounted", $2 }' /proc/self/mounts
awk -v OFS='\t' 'NR > 1 { print "mounted", $1 }' /proc/swaps 2>/dev/null
for file in /var/lib/dpkg/alternatives/*; do
  [ ! -f "$file" ] || ! head -n 1 "$file" | grep -q manual ||
    printf 'alternative\t%s\t%s\n' "${file##*/}" "$(readlink "/etc/alternatives/${file##*/}")"
done

# Folders with data, and the contents of files.
left=8388608
printf '%s\n' "$entries" | while IFS=$tab read -r what path type mode owner group time size rest; do
  case $what$type in
    entryf)
      case $path in SKIPPED) continue;; esac
      [ "$size" -le 262144 ] && [ "$size" -le "$left" ] || continue
      left=$((left - size))
      text=$( (folder=${path%/*}; suil_enter "${folder:-/}"; suil_open "${path##*/}"; head -c 262144 <&9) 2>/dev/null |
        base64 | tr -d '\n')
      printf 'content\t%s\t=%s\n' "$path" "$text"
      ;;
    entryd)
      case $path in
        /opt/*|/srv/*|/var/www/*|/usr/local/lib/*|/usr/local/share/*|/usr/local/src/*)
          [ -z "$(find "$path" -type f ! -name 'index*debian.html' -print -quit)" ] || printf 'data\t%s\n' "$path"
          ;;
      esac
      ;;
  esac
done
echo end
