# A risk changes nothing, and its command runs before the changes.
steps:
  - resources:
      - risk: these files are replaced
        command: ls /srv/types/risk
      - risk: these files are deleted
        command: find /srv/types/risk -name old 2>/dev/null
        needs_review: yes
      - file: /srv/types/risk/new
        content: "new\n"
    state: ls /srv/types/risk
    expected: |
      new
