# Serves two versions of a package file on port 8000, and a signed repository. It needs nginx.
# shellcheck shell=sh
set -e
apt-get -qq update
DEBIAN_FRONTEND=noninteractive apt-get -qqy --no-install-recommends install apt-utils gpg gpg-agent >/dev/null
mkdir -p /srv/vendor/debian/dists/stable/main/binary-all
cd /srv/vendor
package() {
  mkdir -p /tmp/package/DEBIAN
  printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: Bob\nDescription: an agent\n' "$1" "$2" >/tmp/package/DEBIAN/control
  dpkg-deb --build /tmp/package "$3" >/dev/null
}
package agent 1.0 .
package agent 2.0 .
package agent-plugins 1.0 debian
sha256sum agent_* >SHA256SUMS
gpg -q --batch --passphrase '' --quick-gen-key bob@example.com ed25519 sign never
gpg --armor --export >key.asc
cd debian
apt-ftparchive packages . >dists/stable/main/binary-all/Packages
cd dists/stable
apt-ftparchive -o APT::FTPArchive::Release::Architectures=all -o APT::FTPArchive::Release::Suite=stable release . | gpg --clearsign >/tmp/InRelease
mv /tmp/InRelease .
echo 'server { listen 8000; root /srv/vendor; }' >/etc/nginx/conf.d/vendor.conf
systemctl restart nginx
