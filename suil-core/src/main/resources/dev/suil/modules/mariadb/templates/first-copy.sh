# Copies a server that has no databases yet to the folder $new. The copy of any other would lack the latest writes.
# shellcheck shell=sh
# shellcheck disable=SC2154 # set earlier
old=$(HOME=/nonexistent my_print_defaults --mysqld | sed -n 's/^--datadir=//p' | tail -n 1)
old=${old:-/var/lib/mysql}
if [ ! -d "$old/mysql" ] || [ "$(find "$new" -mindepth 1 ! -name lost+found 2>/dev/null)" ] ||
  find "$old/" -mindepth 1 -maxdepth 1 -xtype d -printf '%f\n' | grep -qvxE 'mysql|performance_schema|sys|lost[+]found'; then
  echo "datadir has no databases: stop mariadb, and copy them with cp -aT $old $new" >&2
  exit 1
fi
install -d -o mysql -g mysql "$new" && suil_can_write mariadb "$new" && systemctl stop mariadb || exit
cp -a "$old/." "$new" || { systemctl start mariadb; exit 1; }
systemctl start mariadb
