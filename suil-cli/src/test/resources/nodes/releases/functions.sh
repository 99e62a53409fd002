# For the blocks "console root" of inputs.md.
# shellcheck shell=sh
set -e

unit() { # NAME: starts a service
  printf '[Service]\nExecStart=/bin/sleep infinity\nExecReload=/bin/true\n' >"/lib/systemd/system/$1.service"
  systemctl daemon-reload
  systemctl start "$1"
}

serve() { # seed.db and app.tar in the versions 1 to 3, as http://127.0.0.1/VERSION/FILE
  apt-get install -qy --no-install-recommends busybox curl >/dev/null 2>&1
  for version in 1 2 3; do
    mkdir -p "/var/downloads/$version"
    cd "/var/downloads/$version"
    echo "seed $version" >seed.db
    tar --mtime=@0 -cf app.tar seed.db
  done
  # Without -f, it listens before it returns.
  systemd-run -q -p Type=forking busybox httpd -p 127.0.0.1:80 -h /var/downloads
}

kept() { # TEXT: says whether any file still has it
  if grep -rqsF "$1" /srv /var/lib/suil /var/backups; then echo kept; else echo lost; fi
}
