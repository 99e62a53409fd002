items:
  - {archive: /srv/unpacked, url: "file:///srv/app.tar", strip: 1}
  - {archive: /a.d}
edits: |
  archive: /a, url: 'https://example.com/(a|b).tar', checksum: sha256:(0|1)$HEX, format: (tar.gz|zip), owner: (a|b), group: (a|b), mode: (700|750)
  archive: /a, source: (a|b), format: tar.gz, strip: (1|2), include: (a|b), exclude: (c|d), remove_old: (no|yes), creates: /a/(a|b)
host_edits: |
  archive: $P, url: $W/(1|2).tar, owner: (daemon|!mail), group: (adm|!mail), mode: ('700'|!'750'), remove_old: yes
  archive: $P, url: 'file://$H/(1|2).tar', remove_old: yes
  archive: $P, checksum: 'sha256:$W/SUMS', url: $W/(1|2).tar, remove_old: yes
  archive: $P, (url: $W/1.tar, checksum: <<sum 1.tar>>|url: $W/2.tar, checksum: <<sum 2.tar>>), remove_old: yes
  archive: $P, (url: $W/1.tar, format: tar|url: $W/2.bin, format: tar.gz), remove_old: yes
  archive: $P, source: (1|2).tar, strip: (0|1), exclude: ('*a'|'*b'), remove_old: yes
  archive: $P, source: 1.tar, include: (top/a|top/b), remove_old: yes
  archive: $P, (source: 1.tar|>source: 2.tar, remove_old: yes)
  archive: $P, source: 1.tar, creates: $P/top/(a|b)
before_example: |
  printf '[Service]\nExecStart=/usr/bin/sleep infinity\n' >/etc/systemd/system/prometheus.service
  systemctl daemon-reload
steps:
  - before: |
      cd /srv/types/archive
      mkdir -p site-1/conf site-1/doc
      echo one >site-1/page
      echo kept >site-1/conf/site.conf
      echo left out >site-1/conf/example.conf
      echo left out >site-1/doc/readme
      printf '#!/bin/sh\n' >site-1/run
      chmod 755 site-1/run
      tar -czf site.new site-1
      base64 -d >checked.tar.gz <<'END'
      H4sIAAAAAAACA+3IOwqDQBiF0b92FbOECT72I2ZIwEZ87D9iJekVQs5pvsud+leJi+Vd1zRHd9/N+XHax9+1dR0pxw22Ze3nlOJPDe8yjOVZBQ
      AAAAAAAAAAAD/lA9eWET4AKAAA
      END
    resources:
      - archive: /srv/types/archive/site
        url: file:///srv/types/archive/site.new
        format: tar.gz
        strip: 1
        include: [page, run, conf]
        exclude: conf/example.*
        owner: www-data
        group: adm
        mode: "0750"
      - archive: /srv/types/archive/checked
        url: file:///srv/types/archive/checked.tar.gz
        checksum: sha256:e959b2da82f82c3855fd7d193296551a8d6c07bd81de0ce7eb5b664bbe19a895
      - archive: /srv/types/archive/app
        source: app.tar.gz
    state: |
      cd /srv/types/archive
      find site ! -name .suil-archive -printf '%p %m %u %g\n' | sort
      cat site/page checked/page app/app/tool
    expected: |
      site 750 www-data adm
      site/conf 750 www-data adm
      site/conf/site.conf 640 www-data adm
      site/page 640 www-data adm
      site/run 750 www-data adm
      one
      checked
      a tool
  - before: |
      cd /srv/types/archive
      echo two >site-1/page
      tar -czf site.new site-1
      chown -R root:root site
      rm checked/.suil-archive
      rm -r app
    resources:
      - archive: /srv/types/archive/site
        url: file:///srv/types/archive/site.new
        format: tar.gz
        strip: 1
        owner: www-data
        remove_old: yes
      - archive: /srv/types/archive/checked
        url: file:///srv/types/archive/checked.tar.gz
        checksum: sha256:e959b2da82f82c3855fd7d193296551a8d6c07bd81de0ce7eb5b664bbe19a895
      - archive: /srv/types/archive/app
        source: app.tar.gz
      - {archive: /srv/types/archive/new, source: app.tar.gz, creates: /srv/types/archive/new/app}
      - {archive: /srv/types/archive/site-1, source: app.tar.gz, creates: /srv/types/archive/site-1/page}
    state: |
      cd /srv/types/archive
      stat -c '%n %a %U %G' site/page site/doc/readme
      cat site/page checked/page app/app/tool
      ls -d new/app site-1/app 2>/dev/null || true
    expected: |
      site/page 644 www-data root
      site/doc/readme 644 www-data root
      two
      checked
      a tool
      new/app
