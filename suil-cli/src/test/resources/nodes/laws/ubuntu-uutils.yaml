releases: [trixie]
pasts: [ubuntu]
# The stand-in has the faults of uutils 0.8.0.
works: |
  test "$(date -d @5.012345678 +%s%3N)" = 512345678
  test "$(date -d @5.000000078 +%s.%6N)" = 5.000078
  test "$(date -d @5.012345678 +%s.%N)" = 5.012345678
  cd "$(mktemp -d)" && mkdir folder && touch file && ln -s folder to-folder && ln -s file to-file
  chown -h 1 to-folder to-file && chgrp -h 2 to-folder to-file
  test "$(stat -c %u:%g folder to-folder file to-file | xargs)" = '1:2 0:0 0:0 1:2'
steps:
  - before: |
      mkdir -p /srv/data /srv/shared /srv/app/deep /srv/source
      touch /srv/app/deep/file
      ln -s /srv/shared /srv/app/deep/shared
      ln -s /srv/shared /srv/source/shared
      tar -czf /srv/source.tar.gz -C /srv/source .
    role: {modules: [own]}
    files:
      modules/own/module.yaml:
        facts:
          sort: {command: sort --version}
        resources:
          - user: ann
          - {link: /home/ann/data, target: /srv/data, owner: ann, group: ann}
          - {directory: /srv/app, owner: ann, group: ann, recurse: yes}
          - {archive: /srv/unpacked, url: "file:///srv/source.tar.gz", owner: ann}
          - {file: /srv/fact, content: "{{ facts.sort }}", validate: sort --version >/srv/validate; test -s %s, notify: version}
          - {command: sort --version >/srv/command, creates: /srv/command}
        handlers:
          version: {command: sort --version >/srv/handler}
    holds: &owners |
      test "$(stat -c %U:%G /srv/data /srv/shared | xargs)" = 'root:root root:root'
      test "$(stat -c %U:%G /home/ann/data /srv/app/deep /srv/app/deep/* | sort -u)" = ann:ann
      test "$(stat -c %U /srv/unpacked/shared)" = ann
      test -z "$(find /srv /home -name '.suil.*')"
      # The user's own commands run what the host has under that name.
      test "$(cat /srv/fact /srv/validate /srv/command /srv/handler | grep -c GNU)" = 0
  # The same without GNU's programs.
  - before: |
      rm /usr/bin/gnu*
      rm -r /srv/unpacked /home/ann/data
      chown -hR root:root /srv/app
    holds: *owners
