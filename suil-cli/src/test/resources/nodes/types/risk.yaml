# A risk changes nothing, and its command runs before the changes.
steps:
  - resources:
      - risk: these files are replaced
        command: ls /srv/types/risk
      - file: /srv/types/risk/new
        content: "new\n"
    state: ls /srv/types/risk
    expected: |
      new
