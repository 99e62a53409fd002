# shellcheck shell=bash
# Prepares each twin of docs/in-ansible-in-suil.md. A pair's 'before' comment is added at the end, and can use the functions.
set -e
export DEBIAN_FRONTEND=noninteractive
downloads=/srv/downloads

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
  [ ! -d "$downloads/1.0" ] || return 0
  serve_downloads
  for version in 1.0 2.0; do
    mkdir -p "$downloads/$version" && cd "$downloads/$version"
    program tool "tool $version"
    program "tool-$version/bin/tool" "tool $version"
    tar --mtime "2025-01-0${version%.*}" -czf tool.tar.gz "tool-$version"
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

publish_repository() { # PACKAGE: a signed repository for apt. 'oldstable' has version 1.0, and 'stable' also has 2.0
  local suite version=1.0 tree deb index=main/binary-all/Packages
  apt-get install -y --no-install-recommends gpg gpg-agent
  serve_downloads
  mkdir "$downloads/$1" && cd "$downloads/$1"
  gpg --batch --passphrase '' --quick-generate-key "$1@example.com" ed25519 sign never
  gpg --armor --export "$1@example.com" >key.asc
  for suite in oldstable stable; do
    tree=$(mktemp -d) deb=$1_$version.deb
    chmod 755 "$tree" && mkdir "$tree/DEBIAN"
    program "$tree/usr/bin/$1" "$1 $version"
    printf '%s\n' "Package: $1" "Version: $version" 'Architecture: all' 'Maintainer: Ann <ann@example.com>' \
      'Description: an example' >"$tree/DEBIAN/control"
    dpkg-deb --build "$tree" "$deb"
    printf '%s\n' "$(cat "$tree/DEBIAN/control")" "Filename: $deb" "Size: $(wc -c <"$deb")" \
      "SHA256: $(sha256sum "$deb" | cut -c1-64)" '' >>Packages
    install -D -m 644 Packages "dists/$suite/$index"
    printf '%s\n' "Suite: $suite" 'Components: main' "Architectures: all $(dpkg --print-architecture)" "Date: $(date -Ru)" \
      'SHA256:' " $(sha256sum Packages | cut -c1-64) $(wc -c <Packages) $index" |
      gpg --local-user "$1@example.com" --clearsign >"dists/$suite/InRelease"
    version=2.0
  done
}
