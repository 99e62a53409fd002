# shellcheck shell=bash
# Prepares each twin of docs/in-ansible-in-suil.md. A pair's 'before' comment is added at the end, and can use the functions.
set -e
export DEBIAN_FRONTEND=noninteractive
downloads=/srv/downloads

apt-get install -y --no-install-recommends busybox curl

serve_downloads() { # as https://downloads.example.com, on this host
  local tls=/usr/local/share/ca-certificates/downloads
  [ ! -d "$downloads" ] || return 0
  mkdir "$downloads"
  apt-get install -y --no-install-recommends socat
  echo '127.0.0.1 downloads.example.com' >>/etc/hosts
  openssl req -x509 -newkey ed25519 -nodes -subj /CN=downloads -addext subjectAltName=DNS:downloads.example.com \
    -keyout "$tls.key" -out "$tls.crt"
  update-ca-certificates
  systemd-run --unit downloads busybox httpd -f -p 127.0.0.1:8000 -h "$downloads"
  systemd-run --unit downloads-tls socat "OPENSSL-LISTEN:443,bind=127.0.0.1,fork,verify=0,cert=$tls.crt,key=$tls.key" TCP:127.0.0.1:8000
}

packaged_service() { # NAME: a running service, as a package leaves it
  echo '# Options of the service' >"/etc/default/$1"
  printf '%s\n' '[Service]' "EnvironmentFile=/etc/default/$1" 'ExecStart=/bin/sleep infinity' \
    '[Install]' 'WantedBy=multi-user.target' >"/lib/systemd/system/$1.service"
  systemctl enable --now "$1"
}

program() { # PATH TEXT: a program that prints the text
  mkdir -p "$(dirname "$1")"
  printf '#!/bin/sh\necho %s\n' "$2" >"$1"
  chmod 755 "$1"
}

publish_releases() { # two versions of a program, alone and in an archive
  local version
  serve_downloads
  for version in 1.0 2.0; do
    mkdir -p "$downloads/$version" && cd "$downloads/$version"
    program tool "tool $version"
    program "tool-$version/bin/tool" "tool $version"
    tar -czf tool.tar.gz "tool-$version"
    sha256sum tool tool.tar.gz >SHA256SUMS
  done
}

publish_git() { # a repository with two tags
  local version git=(git -c user.name=Ann -c user.email=ann@example.com)
  apt-get install -y --no-install-recommends git
  serve_downloads
  cd "$(mktemp -d)" && git init -b main
  for version in v1.0 v2.0; do
    program build "built $version >>built"
    git add build && "${git[@]}" commit -m "$version" && "${git[@]}" tag -m "$version" "$version"
  done
  git clone --bare . "$downloads/forum.git"
  git -C "$downloads/forum.git" update-server-info
}

publish_repository() { # a signed repository for apt, with two versions of a package
  local version tree deb index=main/binary-all/Packages
  apt-get install -y --no-install-recommends gpg gpg-agent
  serve_downloads
  mkdir -p "$downloads/apt/dists/stable/${index%/*}" && cd "$downloads/apt"
  for version in 1.0 2.0; do
    tree=$(mktemp -d) deb=vendor-agent_$version.deb
    chmod 755 "$tree" && mkdir "$tree/DEBIAN"
    program "$tree/usr/bin/vendor-agent" "agent $version"
    printf '%s\n' 'Package: vendor-agent' "Version: $version" 'Architecture: all' 'Maintainer: Ann <ann@example.com>' \
      'Description: an agent' >"$tree/DEBIAN/control"
    dpkg-deb --build "$tree" "$deb"
    printf '%s\n' "$(cat "$tree/DEBIAN/control")" "Filename: $deb" "Size: $(wc -c <"$deb")" \
      "SHA256: $(sha256sum "$deb" | cut -c1-64)" '' >>"dists/stable/$index"
  done
  gpg --batch --passphrase '' --quick-generate-key vendor@example.com ed25519 sign never
  gpg --armor --export >key.asc
  cd dists/stable
  printf '%s\n' 'Suite: stable' 'Components: main' "Architectures: all $(dpkg --print-architecture)" "Date: $(date -Ru)" 'SHA256:' \
    " $(sha256sum "$index" | cut -c1-64) $(wc -c <"$index") $index" | gpg --clearsign >InRelease
}
