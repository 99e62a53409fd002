# Redis has a password and data. Its only copy is a log in another folder, and CONFIG REWRITE has stored that.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install redis-server
systemctl stop redis-server
install -d -o redis -g redis /var/lib/redis/queue
printf '%s\n' 'dir /var/lib/redis/queue' 'save ""' 'appendonly yes' >>/etc/redis/redis.conf
systemctl start redis-server
printf '%s\n' 'SET color green' 'CONFIG SET requirepass by-hand' 'CONFIG REWRITE' | redis-cli
