# Prints the behaviour of the host. Two hosts that behave the same print the same output.
exec 2>&1
echo "== web: $(curl -s http://localhost/)"
echo "== names: $(uname -n) $(getent hosts db)"
echo "== time: $(date +%Z) $(cat /etc/timezone)"
echo "== locale: $(sort /etc/default/locale) $(locale -a | tr '\n' ' ')"
echo "== packages: $(apt-mark showmanual | grep -v '^lib' | tr '\n' ' ') held: $(apt-mark showhold)"
echo "== repositories:"
apt-cache policy | grep http
for user in ann hello www-data; do
  echo "== $user: $(getent passwd $user | cut -d : -f 1,5-) in $(id -nG $user | tr ' ' '\n' | sort | tr '\n' ' ')"
done
getent shadow ann | cut -d : -f 2 | sha256sum
sudo -l -U ann | tail -n 3
cat /home/ann/.ssh/authorized_keys /root/.ssh/authorized_keys | sha256sum
stat -c '%A %U %G %n' /home/ann/.ssh /home/ann/.ssh/* /root/.pgpass /etc/ssl/private/shop.key
sha256sum /home/ann/.ssh/* /root/.pgpass /etc/ssl/private/shop.key
for user in ann root; do echo "== crontab of $user:"; crontab -l -u $user; done
echo "== kernel: $(cat /proc/sys/net/ipv4/ip_forward)"
echo "== mounts:"
grep -E ' /(srv|var/cache)' /proc/self/mounts | cut -d ' ' -f 2-4 | grep -o '^[^ ]* [^ ]*'
echo "== units:"
cat /run/hello/state
for unit in hello report.timer report rsync redis-server nginx cron getty@tty1 systemd-timesyncd; do
  echo "$unit $(systemctl is-enabled $unit) $(systemctl is-active $unit)"
done
systemctl show -p LimitNOFILE nginx
systemctl show -p Nice cron
