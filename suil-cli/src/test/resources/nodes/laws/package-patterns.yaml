releases: [bullseye, bookworm, trixie, forky]
# Each of these names would match other packages as a regular expression, or without its last plus.
works: test ! -e /srv/first && ! dpkg -s jq && ! dpkg -s libjq-dev
steps:
  - role: {modules: [own]}
    files:
      modules/own/module.yaml:
        resources: [{file: /srv/first, content: ""}, {package: [libjq.dev, libjq+1, jq+]}]
    exit: 1
    plan: [libjq.dev, libjq+1, jq+]
    hides: [still differs]
  - files:
      modules/own/module.yaml:
        resources: [{package: [libstdc++6, libdb5.3], when: os.release == "11"}, {package: [jq]}]
    plan: [jq]
    works: dpkg -s jq
