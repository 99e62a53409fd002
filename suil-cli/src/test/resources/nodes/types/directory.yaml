items:
  - {directory: /srv/app, mode: "0750", recurse: yes}
  - {directory: /a}
edits: |
  directory: /a, owner: (a|b), group: (a|b), mode: (700|750), source: (d|e), file_mode: (600|640), recurse: (no|yes), purge: (no|yes)
  directory: /a, source: (d|e), sync: (no|yes)
  directory: /a, sync: yes, owner: (a|b), group: (a|b), mode: (700|750), source: (d|e), file_mode: (600|640), purge: (no|yes)
  directory: /a, rotates: (no|yes)
  directory: /a, absent: (no|yes)
host_edits: |
  directory: $P, owner: (daemon|mail), group: (adm|mail), mode: ('700'|'750'), source: (d|e), file_mode: ('600'|'640')
  directory: $P, owner: daemon, recurse: (no|>yes), purge: (no|>yes)
    before: lines
  directory: $P, source: d, sync: (no|yes)
  directory: $P, sync: yes, owner: (daemon|mail), group: (adm|mail), mode: ('700'|'750'), source: (d|e), file_mode: ('600'|'640')
  directory: $P, rotates: (no|yes)
  directory: $P, absent: (no|yes)
steps:
  - before: |
      cd /srv/types/directory
      mkdir -p purged/old tree/deep
      touch purged/file tree/deep/file
      chmod 1777 tree/deep
    resources:
      - directory: /srv/types/directory/new/deep
        owner: games
        group: adm
        mode: u=rwx,g=rxs,o=
      - directory: /srv/types/directory/tree
        owner: games
        mode: go-w
        recurse: yes
      - directory: /srv/types/directory/purged
        purge: yes
        rotates: yes
      - directory: /srv/types/directory/site
        source: site
        mode: "0750"
        file_mode: o-r
    state: |
      cd /srv/types/directory
      find . -mindepth 1 -printf '%p %m %u %g\n' | sort
      cat site/releases/2/index.html
    expected: |
      ./new 755 root root
      ./new/deep 2750 games adm
      ./purged 755 root root
      ./site 750 root root
      ./site/releases 750 root root
      ./site/releases/2 750 root root
      ./site/releases/2/index.html 640 root root
      ./site/run 751 root root
      ./tree 755 games root
      ./tree/deep 1755 games root
      ./tree/deep/file 644 games root
      two
  - before: |
      cd /srv/types/directory
      chmod 777 new/deep tree/deep site/run
      touch purged/file site/more
      rm -r site/releases
    resources:
      - directory: /srv/types/directory/new/deep
        mode: "0700"
      - directory: /srv/types/directory/tree
        mode: "0755"
        recurse: yes
      - directory: /srv/types/directory/purged
        purge: yes
      - directory: /srv/types/directory/site
        source: site
        purge: yes
    state: |
      cd /srv/types/directory
      find . -mindepth 1 -printf '%p %m %u %g\n' | sort
    expected: |
      ./new 755 root root
      ./new/deep 700 games adm
      ./purged 755 root root
      ./site 750 root root
      ./site/releases 755 root root
      ./site/releases/2 755 root root
      ./site/releases/2/index.html 644 root root
      ./site/run 755 root root
      ./tree 755 games root
      ./tree/deep 755 games root
      ./tree/deep/file 644 games root
  - before: |
      cd /srv/types/directory
      chmod 644 site/run
      touch site/more
      rm -r site/releases/2
      chgrp adm site/releases
      chmod 2755 site/releases
    resources:
      - directory: /srv/types/directory/site
        source: site
        sync: yes
        owner: games
    state: |
      cd /srv/types/directory
      find site -printf '%p %m %u %g\n' | sort
    expected: |
      site 750 games root
      site/more 644 root root
      site/releases 2755 games adm
      site/releases/2 2755 games adm
      site/releases/2/index.html 644 games adm
      site/run 755 games root
  - resources:
      - directory: [/srv/types/directory/new/deep, /srv/types/directory/purged]
        absent: yes
      - directory: [/srv/types/directory/new, /srv/types/directory/site, /srv/types/directory/tree]
        absent: yes
        recurse: yes
    state: ls /srv/types/directory
    expected: ""
