# shellcheck shell=bash
find /srv/rules /opt /etc/apt/keyrings ! -name .suil-archive -printf '%p %u:%g %m\n' | sort
# The tools put blank lines in different places around a new section.
grep . /srv/rules/*.ini
tail -v -n +1 /srv/rules/*.txt /etc/apt/sources.list.d/*
scanner
viewer
editor
debconf-show example | sort
cd / && runuser -u postgres -- psql -At shop -c '\dp' -c '\ddp' -c '\dn+' -c '\l shop' -c '\du "re port"'
