#!/bin/sh
# Gives a new node its name, address and host keys, from an archive on its third disk.
set -eu
cd /
tar -xmvf /dev/vdc --exclude=etc/machine-id | xargs restorecon -F
cat /etc/hostname >/proc/sys/kernel/hostname
sync
