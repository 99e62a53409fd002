# A host that is ready for containers, with the images 1, 2 and broken in /srv/images. They serve their root folder on
# port 80, and /version holds their tag. If podman is installed, it has them as localhost/shop:TAG.
# shellcheck shell=sh
apt-get -q -y --no-install-recommends install busybox-static curl
# A host that is itself a container has no overlay file system, key ring or cgroups for others.
if systemd-detect-virt -q --container; then
  mkdir -p /etc/containers/containers.conf.d
  printf '%s\n' '[storage]' 'driver = "vfs"' 'runroot = "/run/containers/storage"' \
    'graphroot = "/var/lib/containers/storage"' >/etc/containers/storage.conf
  printf '%s\n' '[containers]' 'keyring = false' 'pids_limit = 0' 'default_ulimits = []' 'cgroups = "disabled"' \
    >/etc/containers/containers.conf.d/nested.conf
fi
mkdir -p /srv/images /tmp/image/bin
cp /bin/busybox /tmp/image/bin/
for program in sh httpd wget cat; do ln -sf busybox "/tmp/image/bin/$program"; done
for tag in 1 2 broken; do
  echo "$tag" >/tmp/image/version
  if [ "$tag" = broken ]; then
    echo 'echo "the shop cannot start"; exit 3'
  else
    echo 'trap exit TERM; httpd -f -p 80 -h / & wait'
  fi >/tmp/image/run.sh
  tar -C /tmp/image -cf "/srv/images/$tag.tar" .
  ! command -v podman || podman import -q -c 'CMD ["sh", "/run.sh"]' "/srv/images/$tag.tar" "localhost/shop:$tag"
done
rm -r /tmp/image
