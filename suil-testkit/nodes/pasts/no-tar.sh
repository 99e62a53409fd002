# A minimal installation without tar, as of Rocky Linux 9. dpkg needs tar, so no package can be installed afterwards.
# shellcheck shell=sh
rm /usr/bin/tar
