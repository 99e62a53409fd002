# A host that is only a folder, for 'suil demo'. Its module writes nothing outside of it, and root privileges are not needed.
modules: !replace
  - site

deployment:
  sudo: no

site:
  upload_limit: 1m
  sites:
    www: {port: 80, title: Example}
    shop: {port: 8080, title: Shop}
