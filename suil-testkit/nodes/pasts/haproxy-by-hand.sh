# haproxy has a frontend that was made by hand, on port 9000.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install haproxy
cat >>/etc/haproxy/haproxy.cfg <<'END'
frontend legacy
    bind :9000
    http-request return status 200 content-type text/plain string legacy
END
systemctl restart haproxy
