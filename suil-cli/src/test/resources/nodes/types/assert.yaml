# Each assertion fails the apply unless it holds afterwards.
before_example: |
  systemctl start ssh
steps:
  - resources:
      - file: /srv/types/assert/ready
        content: "yes\n"
      - assert: the file is ready
        command: grep -x yes /srv/types/assert/ready
        message: write the file first
      - assert: the host runs Debian
        that: os.family == "debian"
      - assert: sshd listens
        unit: ssh
        listens: 22
    state: cat /srv/types/assert/ready
    expected: |
      yes
