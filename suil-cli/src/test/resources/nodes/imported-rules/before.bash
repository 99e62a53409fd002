# shellcheck shell=bash
# Follows pairs/before.bash, and uses its functions.
publish_releases
publish_repository scanner
publish_repository viewer
gpg --dearmor <key.asc >key.bin
publish_repository editor
install -d -m 2775 -g staff /srv/rules
printf '%s\n' '[main]' '; name = example' 'old=1' '' '[other]' 'name = kept' >/srv/rules/old.ini
runuser -u postgres -- psql -c 'CREATE ROLE "re port"' -c 'CREATE ROLE staff' -c 'CREATE DATABASE shop'
runuser -u postgres -- psql shop -c 'CREATE TABLE orders ()' -c 'CREATE TABLE "Order Lines" ()' -c 'CREATE SEQUENCE numbers'
