# shellcheck shell=bash
find /srv/rules /opt /etc/apt/keyrings ! -name .suil-archive -printf '%p %u:%g %m\n' | sort
tail -v -n +1 /srv/rules/*.ini /srv/rules/*.txt /etc/apt/sources.list.d/*
scanner
viewer
editor
debconf-show example | sort
cd / && runuser -u postgres -- psql -At shop -c '\dp' -c '\ddp' -c '\dn+' -c '\l shop' -c '\du "re port"'
