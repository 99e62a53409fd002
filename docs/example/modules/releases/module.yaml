description: Copies the archives of the application to the host
resources:
  - directory: /srv/releases
    source: releases
