# A minimal installation that has no program to download a file.
# shellcheck shell=sh
rm -f /usr/bin/curl /usr/bin/wget
