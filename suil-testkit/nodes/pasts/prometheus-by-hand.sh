# Prometheus keeps two years in a folder of its own, and has a sample from 100 days ago and one from yesterday.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install prometheus
systemctl stop prometheus
for days in 100 1; do
  printf 'age{days="%s"} 1 %s\n# EOF\n' "$days" "$(date -d "$days days ago" +%s)" >/tmp/sample
  promtool tsdb create-blocks-from openmetrics /tmp/sample /srv/metrics
done
chown -R prometheus: /srv/metrics
echo 'ARGS="--storage.tsdb.retention.time=2y --storage.tsdb.path /srv/metrics/"' >/etc/default/prometheus
systemctl start prometheus
